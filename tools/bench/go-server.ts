// Builds and starts the benchmark's small servers, which are written in Go so that they take little CPU time.
import { join } from 'node:path';
import { startBoundProcess } from '../../test/support/processes/bound-process.ts';
import { cachedInstall } from '../cluster/cached-install.ts';
import { runCommand } from '../cluster/command.ts';
import { untilStarted } from './programs.ts';

/** Starts the program in the folder `name`, and returns its port on loopback. */
export async function startGoServer(
  name: 'delay-proxy' | 'slow-store',
  args: readonly string[],
): Promise<{ readonly port: number; readonly stop: () => Promise<void> }> {
  const source = join(import.meta.dirname, name, 'main.go');
  const folder = await cachedInstall({
    name,
    files: [source],
    needs: { program: 'go', from: 'https://go.dev/dl' },
    install: (into) =>
      runCommand('go', ['build', '-trimpath', '-o', join(into, name), source], { env: { CGO_ENABLED: '0' } }),
  });
  const server = startBoundProcess([join(folder, name), ...args]);
  const port = (): number => Number(/listening on .*:(\d+)\n/.exec(server.output())?.[1]);
  await untilStarted(name, server, () => Promise.resolve(port() > 0));
  return { port: port(), stop: () => server.stop() };
}
