// A TCP proxy for tests of the claim that a Celery worker pipelines behind a `BLMOVE` of 0.1 s. It lengthens that wait,
// so that a test can act during it on a busy machine too, and it can withhold the server's replies.
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

const SHORT_TIMEOUT = 'RIGHT\r\n$3\r\n0.1\r\n';

export interface WaitingClaimProxy {
  readonly port: number;
  /** Whether the wait lasts for 100 s. */
  lengthens: boolean;
  /** Once a request contains this text, no connection gets a reply until the returned function is called. */
  withholdRepliesAfter(text: string): () => void;
  /** The port from which the server has got the latest waiting claim. */
  waitingPort(): number | undefined;
  /** Closes the worker's side of that connection. The server's side stays open. */
  cut(): void;
  /** Drops all further replies on that connection. */
  silence(): void;
  close(): void;
}

export async function openWaitingClaimProxy(port: number): Promise<WaitingClaimProxy> {
  const links = new Map<Socket, Socket>();
  let trigger: string | undefined;
  let withheld: (() => unknown)[] | undefined;
  let waiting: Socket | undefined;
  const faulty = new WeakSet<Socket>();
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port, host: '127.0.0.1', noDelay: true });
    links.set(client, upstream);
    for (const socket of [client, upstream]) socket.setEncoding('latin1').on('error', () => undefined);
    client.on('close', () => faulty.has(client) || upstream.destroy());
    upstream.on('close', () => client.destroy());
    client.on('data', (data: string) => {
      if (trigger !== undefined && data.includes(trigger)) withheld ??= [];
      if (data.includes(SHORT_TIMEOUT)) waiting = client;
      upstream.write(proxy.lengthens ? data.replace(SHORT_TIMEOUT, 'RIGHT\r\n$3\r\n100\r\n') : data, 'latin1');
    });
    upstream.on('data', (data: string) => {
      const deliver = (): boolean => faulty.has(client) || client.write(data, 'latin1');
      if (withheld === undefined) deliver();
      else withheld.push(deliver);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy: WaitingClaimProxy = {
    port: (server.address() as AddressInfo).port,
    lengthens: true,
    withholdRepliesAfter(text) {
      trigger = text;
      return () => {
        for (const deliver of withheld ?? []) deliver();
        trigger = withheld = undefined;
      };
    },
    waitingPort: () => waiting && links.get(waiting)?.localPort,
    cut() {
      proxy.silence();
      waiting?.destroy();
    },
    silence() {
      if (waiting !== undefined) faulty.add(waiting);
    },
    close() {
      server.close();
      for (const socket of [...links].flat()) socket.destroy();
    },
  };
  return proxy;
}
