// Real Celery for tests and benchmarks: pins the tested releases and their dependencies, creates a virtual environment
// for each, and starts unmodified workers and Python clients in them.
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { isOnRabbit, type TestConnection } from '../connection.ts';
import { startBoundProcess, type BoundProcess } from '../processes/bound-process.ts';
import { NEWEST_PYTHON, OLDEST_PYTHON } from '../python/interpreters.ts';
import { pythonNeededBy, pythonWith } from '../python/venv.ts';

const READY_TIMEOUT_MS = 150_000;
const PYTHON_TIMEOUT_MS = 170_000;
const MAX_OUTPUT_BYTES = 64 * 1024 * 1024;

/** With `ARPEGGIO_TEST_PRERELEASES=1`, these stand in for the newest tested release. */
const prereleases =
  process.env['ARPEGGIO_TEST_PRERELEASES'] === '1' ? ['--pre', 'celery', 'kombu', 'redis'] : undefined;

/**
 * Each Celery release with dependencies from the time of its release. Exact versions keep the environment the same in
 * later years.
 */
const releases = {
  '5.7.0': prereleases ?? ['celery[redis]==5.7.0', 'kombu==5.7.0', 'billiard==4.3.2', 'redis==8.1.0'],
  '5.6.3': ['celery[redis]==5.6.3', 'kombu==5.6.2', 'billiard==4.2.4', 'redis==5.2.1'],
  '5.4.0': [
    'celery[redis]==5.4.0',
    'kombu==5.3.7',
    'billiard==4.2.0',
    'redis==5.0.4',
    // Needed for results in formats other than JSON.
    'PyYAML==6.0.2',
    'msgpack==1.1.0',
  ],
  '5.2.7': ['celery[redis]==5.2.7', 'kombu==5.2.4', 'billiard==3.6.4.0', 'redis==4.3.4', 'setuptools==80.9.0'],
} as const;

export type CeleryRelease = keyof typeof releases;

/** The Python version that a release needs. Undefined if the default will do. */
export function requiredPythonOf(release: CeleryRelease): string | undefined {
  return pythonNeededBy(releases[release]);
}

export const testedReleases = Object.keys(releases) as readonly CeleryRelease[];

export type CeleryOptions = {
  readonly release?: CeleryRelease;
  /** The app's own requirements, which include Celery. They replace `release`. */
  readonly requirements?: readonly string[];
  /** For example `NEWEST_PYTHON`. Default: the version that the release needs, or else the default of `pythonWith`. */
  readonly pythonVersion?: string;
  /** An interpreter that already has Celery. It replaces the three options above. */
  readonly python?: string;
  /**
   * The `.py` file whose `app` is the Celery application. It reads the URLs of broker and result store from the
   * environment.
   */
  readonly app: string;
  readonly connection: TestConnection;
};

export type CeleryWorkerOptions = CeleryOptions & {
  readonly queues: readonly string[];
  /** Default: prefork. */
  readonly pool?: 'prefork' | 'threads' | 'solo' | 'gevent';
  /** Default: 2. */
  readonly concurrency?: number;
  /** Settings at the end of the command line, such as `task.acks_late=true`. */
  readonly settings?: readonly string[];
  /** Default: INFO, which logs a line for each task. */
  readonly logLevel?: 'INFO' | 'WARNING';
  /** Variables that the application's file reads. */
  readonly env?: Readonly<Record<string, string>>;
};

/** A running, unmodified `celery worker`. */
export type CeleryWorker = {
  readonly pid: number;
  /** The tail of its log. */
  output(): string;
  /** Requests a warm shutdown, and kills the worker if it has not ended after `graceMs`. Default 10,000. */
  stop(graceMs?: number): Promise<void>;
};

/** Starts `celery worker` and resolves when it has announced itself. */
export async function startCeleryWorker(options: CeleryWorkerOptions): Promise<CeleryWorker> {
  const python = options.python ?? (await celeryPython(options));
  const name = `test-${randomUUID().slice(0, 8)}@localhost`;
  const workerArgs = [
    'worker',
    '--pool',
    options.pool ?? 'prefork',
    '--concurrency',
    String(options.concurrency ?? 2),
    '--hostname',
    name,
  ];
  const argv = [
    python,
    '-m',
    'celery',
    '--app',
    moduleOf(options),
    ...workerArgs,
    '--queues',
    options.queues.join(','),
  ];
  const { connection } = options;
  const isOnRedis = !isOnRabbit(connection);
  const listener = new Redis(isOnRedis ? connection.broker : connection.results);
  try {
    const { heard } = isOnRedis ? await subscribeToWorkerEvents(listener, name) : { heard: undefined };
    const settings = options.settings ?? [];
    const worker = startBoundProcess(
      [...argv, '--loglevel', (isOnRedis && options.logLevel) || 'INFO', ...settings] as [string, ...string[]],
      {
        cwd: dirname(options.app),
        env: environmentOf(options),
      },
    );
    await untilReady(heard ?? untilLogsReady(worker), worker);
    return { pid: worker.pid, output: () => worker.output(), stop: (graceMs) => worker.stop(graceMs) };
  } finally {
    listener.disconnect();
  }
}

export type PythonOptions = CeleryOptions & {
  /** The text of its standard input. Default: none. */
  readonly input?: string;
  /** Variables that the application's file reads. */
  readonly env?: Readonly<Record<string, string>>;
};

/** Runs Python with `app` imported from the application's file. Returns the printed output. */
export async function runPython(options: PythonOptions, source: string): Promise<string> {
  const python = options.python ?? (await celeryPython(options));
  const start = `from ${moduleOf(options)} import app`;
  const running = promisify(execFile)(python, ['-c', `${start}\n${source}`], {
    cwd: dirname(options.app),
    env: { ...process.env, ...environmentOf(options) },
    timeout: PYTHON_TIMEOUT_MS,
    maxBuffer: MAX_OUTPUT_BYTES,
  });
  running.child.stdin?.end(options.input ?? '');
  return (await running).stdout.trim();
}

/** The newest release with gevent, eventlet, Django and NumPy, which some pool types and test apps need. */
export const withGreenPools: readonly string[] = [
  ...releases['5.7.0'],
  ...['gevent==26.9.0', 'eventlet==0.41.4', 'greenlet==3.5.6', 'django==6.1.4'],
  'numpy==2.6.0',
];

/** The same with pandas and pyarrow. */
export const withDataFrames: readonly string[] = [...withGreenPools, 'pandas==3.1.2', 'pyarrow==27.0.0'];

/** The oldest release with redis-py 3, which it still allows. */
export const withRedisPy3: readonly string[] = releases['5.2.7'].map((each) =>
  each.replace(/^redis=.*/, 'redis==3.5.3'),
);

/** For tasks in msgpack, and for signed ones. */
export const withSerializers: readonly string[] = [...releases['5.6.3'], 'msgpack==1.2.4', 'cryptography==51.0.1'];

/** celery-batches 0.11 requires a Celery below 5.7. */
export const withCeleryBatches: readonly string[] = [...releases['5.6.3'], 'celery-batches==0.11'];

/** The same with Django and Sentry. Only the benchmark needs it. */
export const withBatchesAndSentry: readonly string[] = [...withCeleryBatches, 'django==6.1.4', 'sentry-sdk==3.1.0'];

/** The oldest release for the oldest Python, with what the pool `asyncio` needs. */
export const withOldestGreenlet: readonly string[] = [...withOldestPython('5.2.7'), 'greenlet==3.1.1'];

/** The newest release with Django's result store. */
export const withDjangoResults: readonly string[] = [
  ...releases['5.7.0'],
  'django==6.1.4',
  'django-celery-results==2.6.0',
];

/** The newest release with the scheduler that reads Django's database, which requires a Django below 6.1. */
export const withDjangoBeat: readonly string[] = [...releases['5.7.0'], 'django==6.0.11', 'django-celery-beat==2.9.0'];

/** The newest release with RedBeat. Only the full run needs it. */
export const withRedBeat: readonly string[] = [...releases['5.7.0'], 'celery-redbeat==2.4.2', 'tenacity==9.3.0'];

/** The newest release with OpenTelemetry. */
export const withOpenTelemetry: readonly string[] = [
  ...releases['5.7.0'],
  ...['opentelemetry-instrumentation-celery==0.66b2', 'opentelemetry-sdk==1.45.2', 'setuptools==80.9.0'],
];

/** The newest release with Sentry, whose integration wraps each task and its tracer. */
export const withSentry: readonly string[] = [...releases['5.7.0'], 'sentry-sdk==3.1.0'];

/** The newest release with Django and the agents of OpenTelemetry, Sentry, New Relic and Datadog. */
export const withMonitoringAgents: readonly string[] = [
  ...withSentry,
  ...['django==6.1.4', 'newrelic==14.5.0', 'ddtrace==4.18.1', 'opentelemetry-distro==0.67b2'],
  ...['celery', 'django', 'redis'].map((each) => `opentelemetry-instrumentation-${each}==0.67b2`),
];

/** The newest release as `pip install celery` installs it, without a Redis client. */
export const plainCelery: readonly string[] = ['celery==5.7.0', 'kombu==5.7.0', 'billiard==4.3.2'];

/** The packages with which users run our pytest fixture. A test adds the Celery release that it wants. */
export const withPytest: readonly string[] = ['pytest==9.2.0', 'pytest-django==4.14.0'];

/** The tools of `tools/checks/python.ts`, and what the tests in `python/tests` import. */
export const withPythonChecks: readonly string[] = [
  ...['ruff==0.17.9', 'mypy==2.5.0', 'pytest==9.2.0'],
  ...['celery[redis]==5.7.0', 'kombu==5.7.0', 'redis==8.1.0', 'greenlet==3.5.6'],
];

/** Checks the order of the launcher's folders. It imports none of them, and so needs no Celery. */
export const withImportLinter: readonly string[] = ['import-linter==2.18', 'grimp==3.21'];

/** Independent cron parsers, with which tests compare ours. */
export const cronLibraries: readonly string[] = ['cronsim==2.9', 'croniter==8.0.1', 'tzdata==2026.6'];

/**
 * Creates the missing Python environments: one for each release, and those for the example app and the other lists
 * above.
 */
export async function provideCelery(): Promise<void> {
  const all = [...Object.values(releases), exampleRequirements(), withGreenPools, withDjangoResults, withOpenTelemetry];
  for (const requirements of [
    ...all,
    withDjangoBeat,
    withPytest,
    withSentry,
    withRedisPy3,
    plainCelery,
    withPythonChecks,
  ])
    await pythonWith(requirements, pythonNeededBy(requirements) ?? NEWEST_PYTHON);
  await celeryPython({ release: '5.2.7', pythonVersion: OLDEST_PYTHON });
  await pythonWith(withOldestGreenlet, OLDEST_PYTHON);
}

/** The packages of `examples/celery-app`. */
export function exampleRequirements(): readonly string[] {
  const file = readFileSync(join(REPOSITORY, 'examples/celery-app/requirements.txt'), 'utf8');
  return file.split('\n').filter((line) => line !== '');
}

export function celeryPython({
  release = '5.7.0',
  pythonVersion = requiredPythonOf(release),
  requirements = pythonVersion === OLDEST_PYTHON ? withOldestPython(release) : releases[release],
}: Pick<CeleryOptions, 'release' | 'requirements' | 'pythonVersion'>): Promise<string> {
  return pythonWith(requirements, pythonVersion);
}

/**
 * A release's requirements for Python 3.7, which has its own setuptools, and on which kombu reads entry points through
 * a backport.
 */
function withOldestPython(release: CeleryRelease): readonly string[] {
  return [...releases[release].filter((each) => !each.startsWith('setuptools')), 'importlib-metadata==4.13.0'];
}

export function moduleOf({ app }: Pick<CeleryOptions, 'app'>): string {
  return basename(app, '.py');
}

/**
 * Polls the worker's log. A worker on RabbitMQ sends its events there, so the Redis subscription would not see them.
 */
async function untilLogsReady(worker: BoundProcess): Promise<void> {
  while (!/ ready\.$/m.test(worker.output())) await new Promise((resolve) => setTimeout(resolve, 50));
}

function environmentOf(options: PythonOptions): Record<string, string> {
  // A test's own path comes in addition to that of the suite, which has `key_prefixes.py`.
  const PYTHONPATH = [options.env?.['PYTHONPATH'] ?? [], process.env['PYTHONPATH'] ?? []].flat().join(':');
  return { ...celeryEnvironment(options.connection), ...options.env, PYTHONPATH };
}

/** The variables that give an unmodified Celery a connection. `python-start/key_prefixes.py` reads the prefixes. */
export function celeryEnvironment(connection: TestConnection): Record<string, string> {
  const { broker, results, keyPrefix = '', resultKeyPrefix = '' } = connection;
  const quiet = { PYTHONUNBUFFERED: '1', PYTHONDONTWRITEBYTECODE: '1', C_FORCE_ROOT: '1' };
  const prefixes = {
    CELERY_CONFIG_MODULE: 'key_prefixes',
    TEST_KEY_PREFIX: keyPrefix,
    TEST_RESULT_KEY_PREFIX: resultKeyPrefix,
  };
  return {
    CELERY_BROKER_URL: broker,
    CELERY_RESULT_BACKEND: results,
    ...quiet,
    ...(keyPrefix + resultKeyPrefix === '' ? {} : prefixes),
  };
}

/** The connection without its result prefix if this release would ignore it (5.2) or add `_` to it (5.4). */
export function forRelease<Keys extends TestConnection>(release: CeleryRelease | undefined, connection: Keys): Keys {
  return release === '5.2.7' || release === '5.4.0' ? { ...connection, resultKeyPrefix: '' } : connection;
}

/**
 * Resolves when the subscription is active. The returned promise `heard` resolves at the first event from the worker
 * with this name.
 */
async function subscribeToWorkerEvents(listener: Redis, name: string): Promise<{ readonly heard: Promise<void> }> {
  await listener.psubscribe('*celeryev/worker.*');
  const heard = new Promise<void>((resolve) => {
    listener.on('pmessage', (_pattern: string, _channel: string, text: string) => {
      const { body } = JSON.parse(text) as { body: string };
      const { hostname } = JSON.parse(atob(body)) as { hostname: string };
      if (hostname === name) resolve();
    });
  });
  return { heard };
}

function untilReady(announced: Promise<void>, worker: BoundProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (what: string): void => {
      clearTimeout(timer);
      worker.child.off('exit', ended);
      void worker.stop(0);
      reject(new Error(`celery worker ${what}: ${worker.output()}`));
    };
    const ended = (code: number | null): void => fail(`ended with code ${String(code)}`);
    const timer = setTimeout(() => fail(`did not announce itself within ${READY_TIMEOUT_MS} ms`), READY_TIMEOUT_MS);
    worker.child.once('exit', ended);
    void announced.then(() => {
      clearTimeout(timer);
      worker.child.off('exit', ended);
      resolve();
    });
  });
}
