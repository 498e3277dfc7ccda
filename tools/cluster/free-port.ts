// Allocates TCP ports for the servers that tests and tools start. All processes on the machine share a counter in a
// file, so that parallel tests never get the same port.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { cacheFolder } from './folders.ts';
import { withLock } from './lock.ts';

const FIRST_PORT = 15_000;
/** Kubernetes uses the ports from here on. */
const END_PORT = 30_000;
const MIN_RANGE_SIZE = 1_000;

/** A free TCP port of the loopback address. It is not returned again for thousands of calls. */
export async function freePort(): Promise<number> {
  const [port] = await freePorts(1);
  if (port === undefined) throw new Error('the system gave no free port');
  return port;
}

/** `count` different free ports. Processes that must not get the same ports have to use the same `folder`. */
export async function freePorts(count: number, folder = cacheFolder()): Promise<number[]> {
  mkdirSync(folder, { recursive: true });
  // The lock is shared by all processes. Without it, another process could get a port whose server is not listening
  // yet.
  return withLock(join(folder, 'ports.lock'), () => nextPorts(count, join(folder, 'last-port')));
}

async function nextPorts(count: number, file: string): Promise<number[]> {
  const end = endOfRange();
  const ports: number[] = [];
  let last = lastPort(file) ?? FIRST_PORT + Math.floor(Math.random() * (end - FIRST_PORT));
  for (let tries = 0; tries < end - FIRST_PORT && ports.length < count; tries += 1) {
    last = last + 1 < end ? last + 1 : FIRST_PORT;
    if (await isFree(last)) ports.push(last);
  }
  if (ports.length < count) throw new Error(`fewer than ${count} of the ports ${FIRST_PORT} to ${end - 1} are free`);
  writeFileSync(file, String(last));
  return ports;
}

/**
 * The range ends below the kernel's ephemeral ports. Otherwise any new connection could take a port before its server
 * listens, or while that server restarts.
 */
function endOfRange(): number {
  const low = Number.parseInt(contentOf('/proc/sys/net/ipv4/ip_local_port_range'), 10);
  return low >= FIRST_PORT + MIN_RANGE_SIZE ? Math.min(low, END_PORT) : END_PORT;
}

function lastPort(file: string): number | undefined {
  const port = Number.parseInt(contentOf(file), 10);
  return port >= FIRST_PORT && port < END_PORT ? port : undefined;
}

function contentOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
