// Both runtimes repeat a server's probe with the verdict that the kubelet would reach.
import { once } from 'node:events';
import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createServer as createHttp2Server, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { serverCheckOf } from '#operator/desired/servers.ts';
import { passesProbe } from '#worker/servers/probe-server.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { celeryPython } from '../../support/celery/celery.ts';

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

const answer: RequestListener = ({ url, headers }, response) => {
  if (url !== '/silent')
    response.writeHead(url === '/private' && headers['x-key'] === 'k' ? 200 : Number(url?.slice(1)) || 401).end();
};

/** The service `model` is SERVING, `loading` is NOT_SERVING, and any other is unknown. */
const grpcServer = () =>
  createHttp2Server().on('stream', (stream: ServerHttp2Stream) => {
    void buffer(stream.on('error', () => undefined)).then((request) => {
      const status = { model: 1, loading: 2 }[request.subarray(7).toString()];
      stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { endStream: status === undefined });
      if (status !== undefined) stream.end(Buffer.from([0, 0, 0, 0, 2, 8, status]));
    });
  });

test('a TypeScript and a Celery worker judge HTTP, TCP and gRPC probes alike', async () => {
  const port = await portOf(createHttpServer(answer));
  const grpcPort = await portOf(grpcServer());
  const rows = [
    [{ httpGet: { port, path: '/200' } }, true],
    [{ httpGet: { port, path: '/302' } }, true],
    [{ httpGet: { port, path: '/503' } }, false],
    [{ httpGet: { port, path: '/silent' }, timeoutSeconds: 1 }, false],
    [{ httpGet: { port, path: '/private', httpHeaders: [{ name: 'X-Key', value: 'k' }] } }, true],
    [{ httpGet: { port, path: '/200', scheme: 'HTTPS' } }, false],
    [{ tcpSocket: { port } }, true],
    [{ grpc: { port: grpcPort, service: 'model' } }, true],
    [{ grpc: { port: grpcPort, service: 'loading' } }, false],
    [{ grpc: { port: grpcPort } }, false],
    [{ grpc: { port } }, false],
  ] as const;
  const checks = rows.map(([probe]) =>
    serverCheckOf({ name: 'model', readinessProbe: { timeoutSeconds: 20, ...probe } })!,
  );
  const expected = rows.map(([, passes]) => passes);
  expect(await Promise.all(checks.map(passesProbe))).toEqual(expected);
  const source = `import json, sys
from arpeggio_launcher.sidecars.probes import passes_probe
print(json.dumps([passes_probe(each) for each in json.loads(sys.argv[1])]))`;
  const args = ['-B', '-c', source, JSON.stringify(checks)];
  const printed = await runCommand(await celeryPython({}), args, { cwd: join(REPOSITORY, 'python') });
  expect(JSON.parse(printed)).toEqual(expected);
});
