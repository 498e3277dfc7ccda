// The worker's HTTP endpoint for the kubelet's liveness and readiness probes.
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { readinessHeader } from '#core/tasks/execution/readiness-header.ts';

/**
 * Responds to `GET /healthz` with 200 as long as nothing blocks the event loop of this process. The readiness probe
 * gets 503 while the worker cannot run tasks. Port 0 opens no server.
 */
export function openHealth(port: number, isReady: () => boolean): Server | undefined {
  if (port === 0) return undefined;
  const server = createServer((request, response) => {
    const [status, text] = responseTo(request, isReady());
    response.writeHead(status, { 'content-type': 'text/plain' });
    response.end(`${text}\n`);
  });
  server.listen(port);
  server.unref();
  return server;
}

function responseTo({ url, headers }: IncomingMessage, isReady: boolean): readonly [number, string] {
  if (url !== '/healthz') return [404, 'not found'];
  return isReady || headers[readinessHeader] === undefined
    ? [200, 'ok']
    : [503, 'the worker is not online yet, or cannot load its tasks'];
}
