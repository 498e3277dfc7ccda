import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttpServer, type IncomingMessage, type Server as HttpServer } from 'node:http';
import type { RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';

/** What the servers and proxies saw of one program. */
export type Seen = Record<string, unknown>;

export interface Mocks {
  /** `dev`, `prod` and `named` speak TLS, `plain` does not. The certificate of `named` is only for `api.example`. */
  readonly ports: Readonly<Record<'dev' | 'prod' | 'named' | 'plain' | 'proxy' | 'tlsProxy' | 'socks', number>>;
  /** Returns what was seen since the last time, and forgets it. */
  take(): Seen;
  stop(): void;
}

function callerOf({ socket, headers, headersDistinct, url = '' }: IncomingMessage): Seen {
  const [, path, namespace] = /^(.*?)\/apis?\/.*namespaces\/([^/]+)/.exec(url) ?? [];
  const tls = socket instanceof TLSSocket ? socket : undefined;
  const impersonation = Object.entries(headersDistinct).filter(([name]) => name.startsWith('impersonate-'));
  return {
    path,
    namespace,
    authorization: headers.authorization,
    certificate: tls?.getPeerX509Certificate()?.subject,
    serverName: tls?.servername,
    ...Object.fromEntries(impersonation),
  };
}

/** API servers that refuse everything, and proxies that lead to nothing but them. `pki` has the certificates. */
export async function startMocks(pki: string): Promise<Mocks> {
  let seen: Seen = {};
  const servers: Server[] = [];
  const sockets = new Set<Socket>();
  const listen = async (server: Server): Promise<number> => {
    servers.push(server.on('connection', (socket: Socket) => sockets.add(socket.on('error', () => undefined))));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  };
  const tls = (name: string) => {
    const [cert, key, ca] = [`${name}.crt`, `${name}.key`, 'ca.crt'].map((file) => readFileSync(join(pki, file)));
    return { cert, key, ca, requestCert: true, rejectUnauthorized: false };
  };
  const api =
    (server: string): RequestListener =>
    (request, response) => {
      if (request.url?.includes('/namespaces/') === true) seen = { ...seen, server, ...callerOf(request) };
      response.writeHead(403, { 'content-type': 'application/json' });
      response.end('{"kind":"Status","apiVersion":"v1","status":"Failure","code":403,"message":"refused by the mock"}');
    };
  const apis = {
    dev: await listen(createHttpsServer(tls('server'), api('dev'))),
    prod: await listen(createHttpsServer(tls('server'), api('prod'))),
    named: await listen(createHttpsServer(tls('named'), api('named'))),
    plain: await listen(createHttpServer(api('plain'))),
  };
  const tunnel = (client: Duplex, port: number, greeting: Buffer | string): void => {
    if (!Object.values(apis).includes(port)) return void client.destroy();
    const onward = connect(port, '127.0.0.1').on('error', () => client.destroy());
    client.on('error', () => onward.destroy()).write(greeting);
    client.pipe(onward).pipe(client);
  };
  const proxying = (proxy: string, server: HttpServer): Server =>
    server.on('connect', ({ url = '', headers }: IncomingMessage, client: Duplex) => {
      seen = { ...seen, proxy, proxyTarget: url, proxyLogin: headers['proxy-authorization'] };
      tunnel(client, Number(url.split(':').at(-1)), 'HTTP/1.1 200 OK\r\n\r\n');
    });
  const socks = async (client: Socket): Promise<void> => {
    await once(client, 'data');
    client.write(Buffer.from([5, 0]));
    const [wish] = (await once(client, 'data')) as [Buffer];
    seen = { ...seen, proxy: 'socks', proxyTarget: wish.subarray(3).toString('hex') };
    tunnel(client, wish.readUInt16BE(wish.length - 2), Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
  };
  const proxies = {
    proxy: await listen(proxying('http', createHttpServer(api('the proxy')))),
    tlsProxy: await listen(proxying('https', createHttpsServer(tls('server')))),
    socks: await listen(createServer((client) => void socks(client).catch(() => client.destroy()))),
  };
  return {
    ports: { ...apis, ...proxies },
    take: () => {
      const taken = seen;
      seen = {};
      return taken;
    },
    stop: () => {
      for (const server of servers) server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
