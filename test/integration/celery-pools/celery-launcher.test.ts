import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { crashMessageOf } from '#core/reports/why/pools/crash-message.ts';
import { packLauncher } from '#operator/desired/runtimes/launcher.ts';
import { pythonSources } from '#operator/desired/runtimes/python-sources.ts';
import { assembleLua, luaScriptPaths } from '../../../scripts/generated/lua-scripts.ts';
import {
  celeryPython,
  forRelease,
  runPython,
  withGreenPools,
  withRedisPy3,
  type CeleryRelease,
} from '../../support/celery/celery.ts';
import { plainConnection, realisticConnection, withAccount } from '../../support/connection.ts';
import { launchCelery, startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { BASELINE_PYTHON, NEWEST_PYTHON, OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const django = new URL('../celery/django_pods.py', import.meta.url).pathname;
const redis = redisFixture();

type Pool = NonNullable<LaunchOptions['pool']>;

/** The shortest time between the ends of two of ten tasks, in a worker with one slot. */
const tenTasks = `
import time
app.conf.update(broker_read_url=None, broker_write_url=None)
app.send_task('add', [1, 2]).get(timeout=60)
ends = []
for each in [app.send_task('add', [1, n]) for n in range(10)]:
    each.get(timeout=60)
    ends.append(time.time())
print(min(later - earlier for earlier, later in zip(ends, ends[1:])))
app.send_task('nap', ['a nap', .6]).get(timeout=60)`;

test.each<readonly [CeleryRelease, string, Pool]>([
  ['5.7.0', NEWEST_PYTHON, 'prefork'],
  ['5.7.0', NEWEST_PYTHON, 'solo'],
  ['5.7.0', NEWEST_PYTHON, 'gevent'],
  ...inFullRun(['5.7.0', NEWEST_PYTHON, 'eventlet'], ['5.6.3', BASELINE_PYTHON, 'threads']),
  ['5.4.0', BASELINE_PYTHON, 'threads'],
  ['5.2.7', OLDEST_PYTHON, 'prefork'],
])(
  'a worker of Celery %s on Python %s with the %s pool runs consecutive tasks without idling between them',
  async (release, pythonVersion, pool) => {
    const isGreen = pool === 'gevent' || pool === 'eventlet';
    const options = {
      app,
      pythonVersion,
      connection: forRelease(release, redis.connection()),
      ...(isGreen ? { requirements: withGreenPools } : { release }),
    };
    const pod = await startLaunched({ ...options, pool, podUid: `pod-${release}-${pool}` });
    try {
      // The text of the launcher would be there, and with Celery's own options the password.
      const shown = readFileSync(`/proc/${pod.pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim();
      expect(shown).toMatch(/^\S+python -m celery -A pods worker --pool \w+ --concurrency 1 -l INFO$/);
      // Each pause would be a second or more. A busy machine may delay some tasks, not all.
      expect(Number(await runPython(options, tenTasks)), pod.output()).toBeLessThan(0.9);
      // The number of pods depends on how long tasks take.
      const reported = async (): Promise<{ ended: number; workedMs: number }> =>
        JSON.parse((await redis.brokerKeys().get(`arp:w:pod-${release}-${pool}.1`)) ?? '{}') as never;
      await expect.poll(async () => (await reported()).ended).toBe(12);
      const { workedMs } = await reported();
      expect(workedMs).toBeGreaterThanOrEqual(600);
      expect(workedMs).toBeLessThan(60_000);
    } finally {
      await pod.stop(0);
    }
  },
);

const uuids = ['MIG-a', 'MIG-b', 'MIG-c', 'MIG-d'];

test.each([
  { why: 'numbers', devices: ['nvidia.com/gpu', 2, 1], env: {}, variable: 'CUDA', want: ['0', '1'] },
  { why: 'numbers on AMD', devices: ['amd.com/gpu', 4, 2], env: {}, variable: 'ROCR', want: ['0,1', '2,3'] },
  {
    why: 'UUIDs, where NVIDIA provides them',
    devices: ['nvidia.com/mig-1g.5gb', 4, 2],
    env: { NVIDIA_VISIBLE_DEVICES: uuids.join(',') },
    variable: 'CUDA',
    want: ['MIG-a,MIG-b', 'MIG-c,MIG-d'],
  },
])(
  'each process of a Celery worker sees only its own GPUs, selected by their $why',
  async ({ devices, env, variable, want }) => {
    const connection = redis.connection(2);
    // Each task gets a new process, which takes over the devices of the one before.
    const own = { settings: { devices }, env, concurrency: 2, args: ['--max-tasks-per-child', '1'] };
    const pod = await startLaunched({ app, connection, podUid: `devices-${variable}-${want[0] ?? ''}`, ...own });
    try {
      const source = `
app.conf.update(broker_read_url=None, broker_write_url=None)
runs = [each.get(timeout=60) for each in [app.send_task('devices', ['${variable}_VISIBLE_DEVICES']) for _ in range(6)]]
print(*sorted({run[0] for run in runs}))
print(any(one is not other and one[0] == other[0] and one[1] < other[2] and other[1] < one[2] for one in runs for other in runs))`;
      // Never do two tasks at a time have the same devices.
      expect(await runPython({ app, connection }, source), pod.output()).toBe(`${want.join(' ')}\nFalse`);
    } finally {
      await pod.stop(0);
    }
  },
);

test("a WorkerPool's settings override the Celery settings of a Django project, except for its early acknowledgement", async () => {
  // The project's settings have no prefixes.
  const connection = { ...redis.connection(1), keyPrefix: '', resultKeyPrefix: '' };
  const options = { app: django, connection, requirements: withGreenPools };
  const pod = await startLaunched({ ...options, podUid: 'django' });
  try {
    const source = "print(*app.send_task('settings').get(timeout=60))";
    expect(await runPython(options, source), pod.output()).toBe('False False 315360000 priority');
  } finally {
    await pod.stop(0);
  }
});

test.each([
  [
    'DevicesUnknown: accelerator.perTask needs the UUIDs of 2 nvidia.com/mig-1g.5gb devices, but nvidia-smi -L lists 0',
    { settings: { devices: ['nvidia.com/mig-1g.5gb', 2, 1] } },
  ],
  [
    "AppNotImportable: the Celery app nowhere cannot be imported: ModuleNotFoundError: No module named 'nowhere'; set spec.celery.app to the value that you pass to celery -A in /tmp",
    { app: '/tmp/nowhere.py' },
  ],
  [
    "has no attribute 'nothing'; set spec.celery.app to the value that you pass to celery -A in ",
    { app: `${app.slice(0, -3)}:nothing` },
  ],
  ['json:loads resolves to a function, not a Celery app; set spec.celery.app', { app: '/tmp/json:loads' }],
  ['PoolMissing: spec.celery.pool is gevent, and the image cannot load it', { pool: 'gevent' as const }],
  ["is asyncio, and the image cannot load it: No module named 'greenlet'", { pool: 'asyncio' as const }],
])('a worker that cannot start prints the cause as its last line: %s', async (sentence, wrong) => {
  const pod = await launchCelery({ app, connection: redis.connection(), podUid: 'wrong', ...wrong });
  await once(pod.child, 'close');
  expect([pod.child.exitCode, pod.output().trim().split('\n').at(-1)]).toEqual([78, expect.stringContaining(sentence)]);
});

test('a Celery 5.2 worker exits with a failure code after an unrecoverable error, so that its WorkerPool can show the error', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-old-redis-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'sitecustomize.py'), 'import redis; redis.VERSION = (3, 0, 0)');
  const options = { app, connection: redis.connection(3), podUid: 'old-redis', env: { PYTHONPATH: folder } };
  const pod = await launchCelery({ ...options, release: '5.2.7', requirements: withRedisPy3, pool: 'solo' });
  await once(pod.child, 'close');
  expect([pod.child.exitCode, crashMessageOf(pod.output())]).toEqual([1, expect.stringContaining('requires redis-py')]);
});

test("a traceback through Arpeggio's Celery start-up script shows the file name, line number and source line", async () => {
  const pod = await launchCelery({ app: '/tmp/nowhere.py', connection: redis.connection(), podUid: 'traceback' });
  await once(pod.child, 'close');
  const [, line = '', text] =
    /File "arpeggio_launcher\/user_app\/app_import.py", line (\d+), in \w+\n(.*)/.exec(pod.output()) ?? [];
  const source = readFileSync(
    new URL('../../../python/arpeggio_launcher/user_app/app_import.py', import.meta.url),
    'utf8',
  );
  expect(text?.trim(), pod.output()).toContain('find_app(');
  expect(source.split('\n')[Number(line) - 1]?.trim()).toBe(text?.trim());
});

test.each([
  [
    'has no kombu.transport.redis.Channel._brpop_start, which Arpeggio needs',
    'from kombu.transport.redis import Channel; del Channel._brpop_start',
  ],
  [
    'has no kombu.Exchange._can_declare, which Arpeggio needs',
    'import kombu.entity; del kombu.Exchange._can_declare; kombu.entity.__file__ = kombu.__file__',
  ],
  [
    "lacks a module or attribute that Arpeggio needs (cannot import name 'MultiChannelPoller' from 'kombu.transport.redis'",
    'import kombu.transport.redis as module; del module.MultiChannelPoller',
  ],
])(
  'a worker refuses to start on a Celery release with unexpected internals, and names the cause: %s',
  async (trouble, change) => {
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-other-celery-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'sitecustomize.py'), change);
    const options = { app, connection: redis.connection(3), podUid: 'other', env: { PYTHONPATH: folder } };
    const pod = await launchCelery({ ...options, release: '5.7.0' });
    await once(pod.child, 'close');
    const said = /CeleryUnsupported: Celery \d\S+ with kombu \d\S+ and redis \d\S+ (.*)/.exec(pod.output())?.[1];
    expect(said?.slice(0, trouble.length)).toBe(trouble);
    expect(pod.output()).toMatch(/: install a Celery version from 5.2 to 5.7, or upgrade Arpeggio\n$/);
    expect(pod.child.exitCode).toBe(78);
  },
);

test('a worker runs tasks without a speedup whose private name is missing, and reports that name', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-other-kombu-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const hide = 'from kombu.asynchronous import semaphore; semaphore.__file__ = __file__';
  writeFileSync(join(folder, 'sitecustomize.py'), hide);
  const options = { app, connection: redis.connection(4) };
  const pod = await startLaunched({ ...options, podUid: 'slower', env: { PYTHONPATH: folder } });
  onTestFinished(() => pod.stop(0));
  expect(await runPython(options, "print(app.send_task('add', (1, 2)).get(timeout=60))"), pod.output()).toBe('3');
  expect(JSON.parse((await redis.brokerKeys(4).get('arp:w:slower.1')) ?? '')).toMatchObject({
    concerns: { SpeedupsSkipped: ['kombu.asynchronous.semaphore.LaxBoundedSemaphore._waiting'] },
  });
});

test("Arpeggio's Celery start-up script reaches Python although it exceeds the size limit of one command-line argument", async () => {
  const noise = createHash('shake256', { outputLength: 300_000 }).digest('hex');
  const main = `import sys\nnoise = '${noise}'\ndef main(): print(len(noise), *sys.argv[1:])`;
  const { words } = packLauncher({ ...pythonSources(), 'arpeggio_launcher/__main__.py': main });
  expect(words.length).toBeGreaterThan(4);
  const printed = execFileSync(await celeryPython({}), ['-c', ...words, '-A', 'shop'], { encoding: 'utf8' });
  expect(printed).toBe('600000 -A shop\n');
});

const compareWithSources = `
import ast, json, sys

def code_of(source):
    tree = ast.parse(source)
    for node in ast.walk(tree):
        if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)):
            if ast.get_docstring(node) is not None:
                del node.body[0]
    places = [(node.lineno, node.col_offset) for node in ast.walk(tree) if hasattr(node, 'lineno')]
    return ast.dump(tree), places

def main():
    sources = json.load(sys.stdin)
    packed = {path: __loader__.get_source(path[:-3].replace('/', '.')) for path in sources}
    print([path for path in sources if code_of(packed[path]) != code_of(sources[path])])
    print(sum(map(len, packed.values())) < 0.9 * sum(map(len, sources.values())))`;

test("minifying Arpeggio's Celery start-up script removes only comments and docstrings, and keeps the code's line and column numbers", async () => {
  const modules = Object.entries(pythonSources())
    .filter(([path]) => path.endsWith('.py') && !path.startsWith('pod_commands/'))
    .map(([path, source]) => [path.replace('__main__', 'entry'), source] as const);
  const sources = Object.fromEntries(modules);
  const { words } = packLauncher({
    ...pythonSources(),
    ...sources,
    'arpeggio_launcher/__main__.py': compareWithSources,
  });
  const input = JSON.stringify(sources);
  expect(execFileSync(await celeryPython({}), ['-c', ...words], { input, encoding: 'utf8' })).toBe('[]\nTrue\n');
});

test('a Celery pod assembles the same Lua scripts from its packed files as TypeScript does', async () => {
  const main = `from . import shared_with_operator as shared
def main(): print(__import__('json').dumps([text for name, text in vars(shared).items() if name.endswith('_LUA')]))`;
  const { words } = packLauncher({ ...pythonSources(), 'arpeggio_launcher/__main__.py': main });
  const printed = execFileSync(await celeryPython({}), ['-c', ...words], { encoding: 'utf8' });
  const scripts = JSON.parse(printed) as readonly string[];
  const expected = luaScriptPaths.map(
    (path) =>
      `\n${assembleLua(path)
        .map(({ text }) => `${text}\n`)
        .join('')}`,
  );
  expect(scripts.length).toBeGreaterThan(20);
  expect(scripts.filter((each) => !expected.includes(each))).toEqual([]);
});

test('a Celery worker waits for an unreachable broker, and logs that it is waiting', async () => {
  const pod = await launchCelery({
    app,
    connection: realisticConnection(`redis://:secret@127.0.0.1:${await freePort()}`),
    podUid: 'early',
  });
  try {
    await expect.poll(() => pod.output()).toContain('the broker is unavailable, so the worker is waiting for it: ');
    expect([pod.child.exitCode, pod.output()]).toEqual([null, expect.not.stringContaining('secret')]);
  } finally {
    await pod.stop(0);
  }
});

/** As the chart's Redis has them for each namespace. */
const rights = '~ml:* resetchannels &ml:* &ml:celery-task-meta-* &ml:/0.celery.pidbox &ml:/0.celeryev/worker.* +@all';

test.each<CeleryRelease>(['5.2.7', '5.7.0'])(
  "a worker of Celery %s uses only its namespace's Redis keys, so it works with a Redis account that is limited to those keys",
  async (release) => {
    const client = redis.client();
    const words = ['on', '>pw', ...rights.split(' '), '-@admin', '-@dangerous', '+info'];
    await client.call('ACL', 'SETUSER', 'ml', ...words);
    // As in the chart's Redis, the account has one database and one prefix.
    const connection = {
      ...plainConnection(withAccount(redis.url(), 'ml:pw')),
      keyPrefix: 'ml:',
      resultKeyPrefix: 'ml:',
    };
    const pod = await startLaunched({ app, release, connection, podUid: `ml-${release}` });
    try {
      const draft = { id: release, task: 'add', argsText: '[1,2]' as JsonText, kwargsText: '{}' as JsonText };
      await client.lpush('ml:celery', encodeTaskMessage({ ...draft, queue: 'celery', deliveryTag: release }));
      const key = `ml:celery-task-meta-${release}`;
      await expect.poll(() => client.get(key), { message: pod.output() }).toContain('"result": 3');
    } finally {
      await pod.stop(0);
    }
  },
);

test('a slow task router times out under eventlet too, instead of crashing the worker', async () => {
  const source = `
import eventlet; eventlet.monkey_patch()
import time
from arpeggio_launcher.user_app import app_routes
app_routes.MAX_SECONDS = .01
app.conf.task_routes = [lambda *args, **options: time.sleep(60)]
print(app_routes.AppRoutes(app).tasks['add']['doubt'])`;
  const env = { PYTHONPATH: join(REPOSITORY, 'python') };
  const options = { app, connection: redis.connection(), requirements: withGreenPools, env };
  expect(await runPython(options, source)).toBe('the router timed out');
});
