// The worker's HTTP endpoint for the kubelet's liveness and readiness probes.
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { readinessHeader } from '#core/execution/readiness-header.ts';

/**
 * Responds to `GET /healthz` with 200 as long as nothing blocks the event loop of this process. The readiness probe
 * gets 503 until the worker is online. Port 0 opens no server.
 */
export function openHealth(port: number, isOnline: () => boolean): Server | undefined {
  if (port === 0) return undefined;
  const server = createServer((request, response) => {
    const [status, text] = responseTo(request, isOnline());
    response.writeHead(status, { 'content-type': 'text/plain' });
    response.end(`${text}\n`);
  });
  server.listen(port);
  server.unref();
  return server;
}

function responseTo({ url, headers }: IncomingMessage, isOnline: boolean): readonly [number, string] {
  if (url !== '/healthz') return [404, 'not found'];
  return isOnline || headers[readinessHeader] === undefined ? [200, 'ok'] : [503, 'the worker is not online yet'];
}
