// Starts a Celery worker through Arpeggio's launcher, as a local process with the environment of a pool's pod.
// `test/released/released-parts.ts` loads this file from released commits by its path.
import { rmSync } from 'node:fs';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { launcher, type Launcher } from '#operator/desired/runtimes/launcher.ts';
import { startBoundProcess, withPrefix, type BoundProcess } from './processes/bound-process.ts';
import { prepareAttachedPod, type AttachedPod } from './celery/attached-pod.ts';
import { celeryPython, moduleOf, withGreenPools, type CeleryOptions } from './celery/celery.ts';
import { mountLauncher } from './celery/mount-launcher.ts';
import { brokerAddressOf } from './redis/clients.ts';

const READY_TIMEOUT_MS = 150_000;

export type LaunchOptions = CeleryOptions & {
  readonly podUid: string;
  /** Default: celery. */
  readonly queues?: readonly string[];
  /** Default: prefork. */
  readonly pool?: 'prefork' | 'threads' | 'gevent' | 'eventlet' | 'solo' | 'asyncio';
  /** Default: 1. */
  readonly concurrency?: number;
  /** The UID of the pod's namespace. Default: empty. */
  readonly cluster?: string;
  /** Additional launcher settings, as in `ARPEGGIO_CELERY`. */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly env?: Readonly<Record<string, string>>;
  /** Additional files of the connection's folder. */
  readonly files?: Readonly<Record<string, string>>;
  /** Additional options of `celery worker`. */
  readonly args?: readonly string[];
  /** A command that runs Python, for example in another network namespace. */
  readonly commandPrefix?: readonly [string, ...string[]] | undefined;
  /** Default: the launcher of this checkout. One without `mounted` is embedded in the command. */
  readonly launcher?: Pick<Launcher, 'words'> & Partial<Launcher>;
  /**
   * Whether the container runs its own `celery worker`, to which the launcher attaches. Default: with
   * `ARPEGGIO_TEST_ATTACHED=1`, unless `launcher` is given.
   */
  readonly attached?: boolean;
  /** The shell script of an attached container. `$0` is Python, and `$@` are Celery's arguments. */
  readonly script?: string;
};

/** An attached worker of each pool type that drains and ends in a way of its own. */
export const attachedWorkers = [
  { attached: true, pool: 'prefork' },
  { attached: true, pool: 'gevent', requirements: withGreenPools },
  { attached: true, pool: 'solo' },
] as const satisfies readonly Partial<LaunchOptions>[];

export type LaunchedCelery = BoundProcess & { readonly attached: AttachedPod | undefined };

/** Starts an unmodified worker through the launcher, and returns without waiting for it to be ready. */
export async function launchCelery(options: LaunchOptions): Promise<LaunchedCelery> {
  const { broker, results } = options.connection;
  const { app, podUid, queues = ['celery'], pool = 'prefork', concurrency = 1 } = options;
  const python = options.python ?? (await celeryPython(options));
  const folder = await writeConnection(options);
  const workerArgs = ['--pool', pool, '--concurrency', String(concurrency), '-l', 'INFO', ...(options.args ?? [])];
  const celeryArgs = ['-A', moduleOf(options), 'worker', ...defaultNameOf(options), ...workerArgs];
  const attached = isAttached(options) ? await prepareAttachedPod(folder, { ...options.env }) : undefined;
  const command = commandOf(options, python, folder);
  const pod = startBoundProcess(withPrefix(options.commandPrefix, [...command, ...celeryArgs]), {
    cwd: dirname(app),
    env: {
      CELERY_BROKER_URL: broker,
      CELERY_RESULT_BACKEND: results,
      ARPEGGIO_CONNECTION_DIR: folder,
      ARPEGGIO_QUEUES: queues.join(','),
      ARPEGGIO_CONCURRENCY: String(concurrency),
      ARPEGGIO_POOL: 'cpu',
      ARPEGGIO_POD_NAME: podUid,
      ARPEGGIO_POD_UID: podUid,
      ARPEGGIO_POD_NAMESPACE: 'ml',
      ARPEGGIO_CLUSTER: options.cluster ?? '',
      ARPEGGIO_CELERY: JSON.stringify({ pool, ...options.settings }),
      PYTHONUNBUFFERED: '1',
      PYTHONDONTWRITEBYTECODE: '1',
      C_FORCE_ROOT: '1',
      ...options.env,
      ...attached?.env,
    },
  });
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  // A test reads the termination message after the exit.
  if (options.script === undefined) pod.child.once('exit', remove);
  return { ...pod, attached, stop: (graceMs) => pod.stop(graceMs).finally(remove) };
}

async function writeConnection(options: LaunchOptions): Promise<string> {
  const { broker: _broker, results: _results, ...otherKeys } = options.connection;
  const folder = await mkdtemp(join(tmpdir(), 'arpeggio-connection-'));
  // In an attached pod, the variables with the URLs are the app's own.
  const keys = isAttached(options) ? options.connection : otherKeys;
  for (const [key, value] of Object.entries({ ...keys, ...options.files })) await writeFile(join(folder, key), value);
  return folder;
}

function isAttached(options: LaunchOptions): boolean {
  const isDefault = process.env['ARPEGGIO_TEST_ATTACHED'] === '1' && options.launcher === undefined;
  return options.attached ?? (options.script !== undefined || isDefault);
}

/** A pod's host name is its name, so this is Celery's default there. */
function defaultNameOf(options: LaunchOptions): readonly string[] {
  return isAttached(options) ? ['-n', `celery@${options.podUid}`] : [];
}

function commandOf(options: LaunchOptions, python: string, folder: string): readonly [string, ...string[]] {
  if (isAttached(options)) return ['sh', '-c', options.script ?? 'exec "$0" -m celery "$@"', python];
  const { words, mounted } = options.launcher ?? launcher;
  return [python, '-c', ...(mounted === undefined ? words : mountLauncher(mounted.words, folder, mounted))];
}

/** Like `launchCelery`, but resolves when the worker has a lease and has loaded, and so takes tasks. */
export async function startLaunched(options: LaunchOptions): Promise<LaunchedCelery> {
  const { url, prefix } = brokerAddressOf(options.connection);
  const redis = new Redis(url);
  try {
    const counter = async (): Promise<number> => Number(await redis.get(`${prefix}arp:i:${options.podUid}`));
    const earlier = await counter();
    // The operator also increments the incarnation counter when it retires the pod's previous process, so check every
    // new number, not only the next.
    const hasNewLease = async (): Promise<boolean> => {
      const latest = await counter();
      const numbers = Array.from({ length: latest - earlier }, (_, at) => latest - at);
      const leases = numbers.map((number) => `${prefix}arp:w:${options.podUid}.${number}`);
      return leases.length > 0 && (await redis.mget(leases)).some((lease) => lease?.includes('isLoading') === false);
    };
    const started = await launchCelery(options);
    const untilMs = Date.now() + READY_TIMEOUT_MS;
    // Celery's boot order varies, so the first heartbeat may take the lease before the worker has declared its queues.
    // Only the log shows that. A solo worker may block in a task before it logs that it is ready.
    const isBooting = (): boolean =>
      options.pool !== 'solo' && started.output().includes('] Connected to ') && !started.output().includes(' ready.');
    while (!(await hasNewLease()) || isBooting()) {
      if (started.child.exitCode !== null || Date.now() > untilMs)
        throw new Error(`the Celery worker of ${options.podUid} did not start: ${started.output()}`);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    return started;
  } finally {
    redis.disconnect();
  }
}
