// A stub of the Kubernetes API server with canned responses, for what the simulated nodes of a test cluster cannot
// provide.
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface StubApi {
  /** A kubeconfig for the stub, with the token `none` and the namespace `ml`. */
  readonly kubeconfigPath: string;
  stop(): void;
}

/** Starts the stub. `respond` returns the response body for a path, or undefined for 404. */
export async function startStubApi(respond: (path: string) => string | undefined): Promise<StubApi> {
  const server = createServer((request, response) => {
    const body = respond(request.url ?? '');
    response.writeHead(body === undefined ? 404 : 200).end(body ?? '{"message":"there is none"}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'test',
    clusters: [{ name: 'test', cluster: { server: `http://127.0.0.1:${port}`, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'test', user: { token: 'none' } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: 'ml' } }],
  };
  const kubeconfigPath = join(mkdtempSync(join(tmpdir(), 'arpeggio-kubeconfig-')), 'config');
  writeFileSync(kubeconfigPath, JSON.stringify(config));
  return { kubeconfigPath, stop: () => void server.close() };
}
