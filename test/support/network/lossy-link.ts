// A TCP proxy that can hold back one chosen request or response. Tests use it to simulate a lost reply, or a request
// that reaches the server after its client has given up.
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** Data that the proxy is holding back, along with everything that follows it on the same connection. */
export interface HeldBack {
  /** Closes the client's side of the connection. The server's side stays open. */
  readonly cut: () => void;
  /** Delivers a held request to the server. Resolves when the server has replied. */
  readonly arrive: () => Promise<void>;
}

type DataMatcher = (data: string) => boolean | Promise<boolean>;

/** A running proxy. Clients connect to `port` instead of the server. */
export interface LossyLink {
  readonly port: number;
  /** Holds back the first data in this direction that `isIt` accepts. */
  readonly hold: (direction: 'request' | 'answer', isIt: DataMatcher) => Promise<HeldBack>;
  readonly close: () => void;
}

export async function openLossyLink(port: number): Promise<LossyLink> {
  const sockets = new Set<Socket>();
  let wanted: { direction: string; isIt: DataMatcher; found: (held: HeldBack) => void } | undefined;
  const forward = async (direction: string, from: Socket, to: Socket, client: Socket): Promise<boolean> => {
    for await (const data of from.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      const trap = wanted;
      if (trap?.direction === direction && (await trap.isIt(data.toString())) && wanted === trap) {
        wanted = undefined;
        const arrive = (): Promise<void> =>
          new Promise((resolve) => to.once('data', () => resolve()).write(data) as unknown);
        trap.found({ cut: () => client.destroy(), arrive });
        return false;
      }
      to.write(data);
    }
    return true;
  };
  const server = createServer((client) => {
    const upstream = connect(port, '127.0.0.1');
    for (const [direction, from, to] of [
      ['request', client, upstream],
      ['answer', upstream, client],
    ] as const) {
      sockets.add(from.setNoDelay().on('error', () => undefined));
      forward(direction, from, to, client).then(
        (hasEnded) => hasEnded && to.end(),
        () => to.destroy(),
      );
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    hold: (direction, isIt) => new Promise((found) => (wanted = { direction, isIt, found })),
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
