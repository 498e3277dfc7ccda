// Runs `redis-server` as a child process that a test can kill and restart. This is the default of `startRedis`.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { realisticConnection } from '../connection.ts';
import { boundToParent } from '../../../tools/cluster/command.ts';
import { endWithTests } from '../processes/end-with-tests.ts';
import { TEST_SERVER_ARGS, type RedisOptions, type RunningRedis } from './running-redis.ts';

const READY_TIMEOUT_MS = 120_000;

/** Starts the server on a free port of the loopback address, with a temporary data folder. */
export async function startLocalRedis(options: RedisOptions = {}): Promise<RunningRedis> {
  const port = await freePort();
  const folder = await mkdtemp(join(tmpdir(), 'arpeggio-redis-'));
  let child = await launch(port, folder, options);
  const credentials = options.password === undefined ? '' : `:${encodeURIComponent(options.password)}@`;

  async function kill(): Promise<void> {
    await end(child);
  }
  async function restart(): Promise<void> {
    await end(child);
    child = await launch(port, folder, options);
  }
  async function stop(): Promise<void> {
    await end(child);
    await rm(folder, { recursive: true, force: true });
  }
  const url = `redis://${credentials}127.0.0.1:${port}/0`;
  return {
    host: '127.0.0.1',
    port,
    url,
    connection: (index) => realisticConnection(url, index),
    kind: 'process',
    kill,
    restart,
    stop,
  };
}

async function launch(port: number, folder: string, options: RedisOptions): Promise<ChildProcess> {
  const settings = [
    '--port',
    String(port),
    '--bind',
    '127.0.0.1',
    '--dir',
    folder,
    '--daemonize',
    'no',
    ...TEST_SERVER_ARGS,
    ...(options.settings ?? []),
  ];
  if (options.appendOnly === true) settings.push('--appendonly', 'yes', '--appendfsync', 'always');
  if (options.password !== undefined) settings.push('--requirepass', options.password);
  const child = spawnBound(options.server ?? 'redis-server', settings);
  const output: string[] = [];
  try {
    await untilReady(child, output);
  } catch (error) {
    await end(child);
    throw error;
  }
  return child;
}

/**
 * Spawns a child that the kernel kills when this process dies, for any reason. Without `setpriv`, an exit handler kills
 * it instead.
 */
function spawnBound(command: string, args: readonly string[]): ChildProcess {
  const [program, ...programArgs] = boundToParent([command, ...args]);
  const child = spawn(program, programArgs, { stdio: ['ignore', 'pipe', 'pipe'] });
  endWithTests(child);
  return child;
}

function untilReady(child: ChildProcess, output: string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => fail(`did not say it was ready within ${READY_TIMEOUT_MS} ms`), READY_TIMEOUT_MS);
    function fail(what: string): void {
      clearTimeout(timer);
      reject(
        new Error(
          `redis-server ${what}; is it installed (Debian: apt-get install redis-server)? It said: ${output.join('').slice(-800)}`,
        ),
      );
    }
    const read = (chunk: Buffer): void => {
      output.push(chunk.toString());
      if (!output.join('').includes('Ready to accept connections')) return;
      clearTimeout(timer);
      child.stdout?.off('data', read).resume();
      child.removeAllListeners('error');
      resolve();
    };
    child.stdout?.on('data', read);
    child.stderr?.on('data', (chunk: Buffer) => output.push(chunk.toString()));
    child.once('error', (error) => fail(`could not be started: ${error.message}`));
    child.once('exit', (code) => fail(`ended with code ${String(code)}`));
  });
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
  const exited = once(child, 'exit');
  child.kill('SIGKILL');
  await exited;
}
