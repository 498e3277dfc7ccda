// Opens the dashboard in the user's browser without exposing the sign-in token in the process list.
import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const commands: Readonly<Partial<Record<NodeJS.Platform, readonly string[]>>> = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
  linux: ['xdg-open'],
};
const browserTimeoutMs = 10_000;

/**
 * Opens a URL in the user's browser, and resolves to whether the browser requested it in time. The URL contains a
 * token, and other users of this machine can see process arguments. So the browser gets a one-time local URL that
 * redirects to it.
 */
export async function openBrowser(
  address: string,
  start: (command: string, args: readonly string[]) => ChildProcess,
): Promise<boolean> {
  const [command, ...args] = commands[process.platform] ?? [];
  if (command === undefined) return false;
  const path = `/${randomUUID()}`;
  const visited = Promise.withResolvers<boolean>();
  const server = createServer((request, response) => {
    if (request.url !== path) {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(302, { location: address, connection: 'close' }).end(() => visited.resolve(true));
  }).listen(0, '127.0.0.1');
  const timer = setTimeout(() => visited.resolve(false), browserTimeoutMs);
  try {
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const child = start(command, [...args, `http://127.0.0.1:${port}${path}`]);
    child.once('error', () => visited.resolve(false));
    child.once('exit', (code) => {
      if (code !== 0) visited.resolve(false);
    });
    return await visited.promise;
  } finally {
    clearTimeout(timer);
    server.close();
  }
}
