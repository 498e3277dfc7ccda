// Shares one RabbitMQ server of each release among all test files on this machine, because a server takes ten seconds
// or more to start. A detached process, `rabbitmq-keeper.ts`, owns the server.
import { spawn } from 'node:child_process';
import { mkdirSync, openSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setTimeout as sleep } from 'node:timers/promises';
import { cacheFolder } from '../../tools/cluster/folders.ts';
import { withLock } from '../../tools/cluster/lock.ts';
import type { RabbitPorts } from './rabbitmq/server-process.ts';
import { rabbitProgram, type RabbitRelease } from './rabbitmq/install.ts';

export type SharedRabbit = RabbitPorts & {
  /** Stops using the server. It is shut down some time after its last user has done so. */
  leave(): void;
};

/** Returns the ports of the shared server, and starts it if needed. A user whose process dies releases it too. */
export async function sharedRabbit(release: RabbitRelease = '4.2'): Promise<SharedRabbit> {
  // Install in this process: that may take minutes, and the detached process could not show progress.
  await rabbitProgram(release);
  const path = join(cacheFolder(), `rabbitmq-${release}.sock`);
  for (let tries = 0; tries < 3; tries += 1) {
    const socket = await withLock(
      `${path}.lock`,
      async () => (await tryConnect(path)) ?? startOwnerProcess(release, path),
    );
    const line = await firstLine(socket);
    socket.unref();
    if (line !== undefined) return { ...(JSON.parse(line) as RabbitPorts), leave: () => socket.destroy() };
  }
  throw new Error(`RabbitMQ ${release} does not start; see ${path}.log`);
}

/** Undefined if the owner process exits first, as it does when its server has been idle for some time. */
function firstLine(socket: Socket): Promise<string | undefined> {
  return new Promise((resolve) => {
    socket.once('data', (line) => resolve(line.toString()));
    socket.once('close', () => resolve(undefined));
  });
}

async function startOwnerProcess(release: RabbitRelease, path: string): Promise<Socket> {
  mkdirSync(cacheFolder(), { recursive: true });
  const log = openSync(`${path}.log`, 'w');
  const script = fileURLToPath(new URL('./rabbitmq-keeper.ts', import.meta.url));
  spawn(process.execPath, [script, release, path], { detached: true, stdio: ['ignore', log, log] }).unref();
  for (let tries = 0; tries < 300; tries += 1) {
    const socket = await tryConnect(path);
    if (socket !== undefined) return socket;
    await sleep(100);
  }
  throw new Error(`the keeper of RabbitMQ does not start; see ${path}.log`);
}

function tryConnect(path: string): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once('connect', () => resolve(socket));
    socket.once('error', () => resolve(undefined));
  });
}
