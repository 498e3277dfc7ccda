// Runs generated apps on one worker, either a pool's or a plain one, and returns what they have left behind.
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../../../scripts/command.ts';
import {
  celeryEnvironment,
  celeryPython,
  startCeleryWorker,
  type CeleryOptions,
} from '../../../support/celery/celery.ts';
import type { TestConnection } from '../../../support/connection.ts';
import { startLaunched } from '../../../support/launched-celery.ts';
import { startBoundProcess } from '../../../support/processes/bound-process.ts';
import type { App, PoolType } from './random-app.ts';

const app = new URL('generated_app.py', import.meta.url).pathname;
const client = new URL('generated_client.py', import.meta.url).pathname;
const SHUTDOWN_MS = 60_000;

export interface WorkerSetup {
  readonly pool: PoolType;
  readonly slots: number;
  /** The signals of Celery that have a receiver, for all tasks of the worker. */
  readonly signals: readonly string[];
  readonly image: Pick<CeleryOptions, 'release' | 'requirements'>;
}

export interface RunNote {
  readonly event: 'run';
  readonly run: string;
  readonly calls: readonly string[];
  readonly attempt: number;
  /** What `self.request` has. */
  readonly request: { readonly id: string | null; readonly ids: readonly unknown[]; readonly tenant: string | null };
}

type AboutCall = { readonly call: string | null; readonly details: readonly unknown[] };

/** A line of an app's ledger. A run is `doomed` when it is about to end its process, or to hang until its limit. */
export type Note =
  | RunNote
  | { readonly event: 'doomed'; readonly run: string }
  | { readonly event: 'commit'; readonly run: string; readonly rows: readonly { call: string; run: string }[] }
  | ({ readonly event: 'hook'; readonly hook: string; readonly attempt: number } & AboutCall)
  | ({ readonly event: 'errback' | 'progress' | 'request' | 'revoked' } & AboutCall);

export interface Observed {
  readonly results: Readonly<Record<string, { status: string; result?: unknown; children?: [[string]][] }>>;
  /** The messages of callbacks, and of the tasks that the function has sent. */
  readonly sent: readonly (Record<'id' | 'call' | 'role' | 'parent_id' | 'root_id', string | null> & {
    args: unknown;
  })[];
  readonly unended: readonly string[];
  /** The calls that are in their queue although the worker has stopped. */
  readonly queued: readonly string[];
  ledgerOf(app: App): readonly Note[];
}

export interface Side {
  readonly isPool: boolean;
  readonly connection: TestConnection;
  readonly folder: string;
}

/** The apps of a round run concurrently, and the next round begins when they have ended. */
export async function runApps(setup: WorkerSetup, side: Side, rounds: readonly (readonly App[])[]): Promise<Observed> {
  const { connection, folder } = side;
  mkdirSync(folder, { recursive: true });
  const plan = { rounds, signals: setup.signals, appsAtOnce: setup.slots + 1 };
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
  const python = await celeryPython(setup.image);
  const PYTHONPATH = [join(ROOT, 'python'), process.env['PYTHONPATH'] ?? []].flat().join(':');
  const env = { GENERATED_FOLDER: folder };
  const runClient = async (command: string): Promise<void> => {
    const all = { ...celeryEnvironment(connection), ...env, PYTHONPATH };
    const running = startBoundProcess([python, client, command], { env: all });
    const [code] = (await once(running.child, 'close')) as [number | null];
    if (code !== 0) throw new Error(`the client of ${folder} has failed: ${running.output()}`);
  };

  const options = { app, python, connection, pool: setup.pool, concurrency: setup.slots, queues: ['celery'] };
  const log = ['--logfile', join(folder, 'worker.log')];
  const worker = side.isPool
    ? await startLaunched({ ...options, env, podUid: 'pod', args: log })
    : await startCeleryWorker({
        ...options,
        env: { ...env, PYTHONPATH },
        settings: ['--without-mingle', '--without-gossip'],
      });
  try {
    await runClient('send');
  } finally {
    // A warm shutdown waits for every hook, so nothing is added after it.
    await worker.stop(SHUTDOWN_MS);
  }
  await runClient('collect');
  const collected = JSON.parse(readFileSync(join(folder, 'collected.json'), 'utf8')) as Omit<Observed, 'ledgerOf'>;
  return { ...collected, ledgerOf: ({ name }) => notesIn(join(folder, `${name}.ledger`)) };
}

function notesIn(file: string): readonly Note[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line) as Note);
}
