// A background process that keeps one RabbitMQ running for all test files; `rabbitmq-shared.ts` starts it. Each user
// connects to its Unix socket and receives the server's ports. It stops the server when nobody has been connected for
// `LINGER_MS`.
import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { startRabbit } from './rabbitmq/server-process.ts';
import type { RabbitRelease } from './rabbitmq/install.ts';

const LINGER_MS = 5 * 60_000;

const [release, path] = process.argv.slice(2) as [RabbitRelease, string];

const ready = startRabbit({ release });
const connected = new Set<unknown>();
let idleTimer: NodeJS.Timeout | undefined;

async function end(): Promise<void> {
  rmSync(path, { force: true });
  await (await ready).stop();
  process.exit(0);
}

const server = createServer((socket) => {
  clearTimeout(idleTimer);
  connected.add(socket);
  socket.on('error', () => undefined);
  socket.on('close', () => {
    connected.delete(socket);
    clearTimeout(idleTimer);
    if (connected.size === 0) idleTimer = setTimeout(() => void end(), LINGER_MS);
  });
  void ready.then(({ port, managementPort }) => socket.write(`${JSON.stringify({ port, managementPort })}\n`));
});

rmSync(path, { force: true });
server.listen(path);
