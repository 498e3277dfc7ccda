// Runs the TypeScript worker as a child process. `test/released/released-parts.ts` loads this file from released
// commits by its path.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { readinessHeader } from '#core/tasks/execution/readiness-header.ts';
import type { TestConnection } from './connection.ts';
import { boundToParent } from '../../tools/cluster/command.ts';
import { builtOnce } from './vitest/built-once.ts';
import { endWithFile } from './vitest/leftovers.ts';

export interface WorkerOptions {
  readonly connection: TestConnection;
  readonly tasks: string;
  readonly queues?: string;
  readonly concurrency?: number;
  readonly podUid?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The program to run. Default: this checkout's worker. */
  readonly main?: string;
}

/** A worker in a separate process. */
export interface WorkerProcess {
  readonly child: ChildProcess;
  /** Its whole log. */
  readonly output: () => string;
  /** Sends a signal and resolves with the exit code, null after SIGKILL. */
  stop(signal: NodeJS.Signals): Promise<number | null>;
}

/**
 * Bundles the worker as for its image, once for each Vitest run. The tests start a hundred workers, and the bundle
 * starts in two thirds of the time that the sources need.
 */
export async function bundledWorker(): Promise<string> {
  const folder = await builtOnce('worker', async (outdir) => {
    const { bundleProgram, workerEntries } = await import('../../scripts/program-bundle.ts');
    await bundleProgram(workerEntries(), outdir);
  });
  return join(folder, 'main.mjs');
}

/** The variables that give a worker outside a pod its connection. A CA needs `ARPEGGIO_CA_FILE` besides. */
function workerEnvironment(connection: TestConnection): Record<string, string> {
  const variableOf = (key: string): string =>
    `ARPEGGIO_${key
      .replace(/^(broker|results|values)$/, '$1Url')
      .replaceAll(/[A-Z]/g, '_$&')
      .toUpperCase()}`;
  return Object.fromEntries(Object.entries(connection).map(([key, value]) => [variableOf(key), value]));
}

/** Starts a worker and resolves when it is connected. */
export async function startWorker(options: WorkerOptions): Promise<WorkerProcess> {
  const { connection, tasks, queues = 'celery', concurrency = 2, podUid = 'pod-1', env = {} } = options;
  const [program, ...args] = boundToParent([process.execPath, options.main ?? (await bundledWorker())]);
  const child = spawn(program, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: process.env['PATH'],
      // Without the compile cache, each thread of each worker recompiles the sources.
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      TZ: process.env['TZ'],
      ...workerEnvironment(connection),
      ARPEGGIO_TASKS: tasks,
      ARPEGGIO_QUEUES: queues,
      ARPEGGIO_CONCURRENCY: String(concurrency),
      ARPEGGIO_POD_UID: podUid,
      ARPEGGIO_HEALTH_PORT: '0',
      ARPEGGIO_DRAIN_SECONDS: '30',
      ...env,
    },
  });
  child.once('exit', endWithFile({ end: () => child.kill('SIGKILL') }));
  const chunks: string[] = [];
  const connected = Promise.withResolvers<undefined>();
  const onOutput = (chunk: Buffer): void => {
    chunks.push(chunk.toString());
    // A worker whose tasks load slowly connects first.
    if (['the tasks are loaded', 'the worker is connected'].every((line) => chunks.join('').includes(line)))
      connected.resolve(undefined);
  };
  child.stdout.on('data', onOutput);
  child.stderr.on('data', onOutput);
  child.once('exit', (code) =>
    connected.reject(new Error(`the worker ended with ${String(code)}: ${chunks.join('')}`)),
  );
  const output = (): string => chunks.join('');
  await connected.promise;
  async function stop(signal: NodeJS.Signals): Promise<number | null> {
    if (child.exitCode !== null || child.signalCode !== null) return child.exitCode;
    const exited = once(child, 'exit') as Promise<[number | null]>;
    child.kill(signal);
    const [code] = await exited;
    return code;
  }
  return { child, output, stop };
}

/** Resolves to the HTTP status with which the worker with this `ARPEGGIO_HEALTH_PORT` answers a readiness probe. */
export async function probeReadiness(port: number): Promise<number> {
  return (await fetch(`http://127.0.0.1:${port}/healthz`, { headers: { [readinessHeader]: 'true' } })).status;
}
