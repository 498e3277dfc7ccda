import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { slotOf } from '../../tools/cluster/slot.ts';
import { readState } from '../../tools/cluster/state.ts';

/** The server listens on the loopback address. Pods reach this machine at its end of the cluster's virtual cable. */
export async function openWayFromPods(folder: string, server: URL): Promise<{ origin: string; close: () => void }> {
  const { hostAddress } = slotOf(readState(folder)!.slot!);
  const relay = createServer((socket) => {
    pipeline(socket, connect(Number(server.port), server.hostname), socket, () => undefined);
  });
  await once(relay.listen(0, hostAddress), 'listening');
  return { origin: `http://${hostAddress}:${(relay.address() as AddressInfo).port}`, close: () => void relay.close() };
}
