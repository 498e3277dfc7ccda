import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { startCli } from '../../scenarios/cli/bundled-cli.ts';
import { CliProcess, root } from '../../scenarios/cli/process.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { celeryPython, exampleRequirements, plainCelery, withDjangoResults } from '../../support/celery/celery.ts';
import { startLocalCelery } from '../../support/celery/local-celery.ts';
import { NEWEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const laptop = new URL('../celery/laptop', import.meta.url).pathname;
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-laptop-'));
const redis = redisFixture();
const polling = { timeout: 60_000 };
/** The broker and the result store that the apps name. */
const ownServer = createServer((socket) => {
  visits += 1;
  socket.destroy();
});
let visits = 0;
let env: NodeJS.ProcessEnv;
let python: string;

beforeAll(async () => {
  await once(ownServer.listen(0, '127.0.0.1'), 'listening');
  const OWN_SERVER = `127.0.0.1:${(ownServer.address() as AddressInfo).port}`;
  python = await celeryPython({ requirements: plainCelery, pythonVersion: NEWEST_PYTHON });
  const servers = { CELERY_BROKER_URL: `amqp://${OWN_SERVER}`, CELERY_RESULT_BACKEND: `redis://${OWN_SERVER}` };
  const VIRTUAL_ENV = dirname(dirname(python));
  env = { ...process.env, ...servers, OWN_SERVER, VIRTUAL_ENV, PYTHONDONTWRITEBYTECODE: '1' };
}, 600_000);

afterAll(() => {
  ownServer.close();
  rmSync(folder, { recursive: true });
  expect(visits, "connections to the app's own servers").toBe(0);
});

function fileOf(text: string, name = `${randomUUID()}.json`): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const objectOf = (kind: string, name: string, spec: object): object => ({
  apiVersion: 'arpeggio.dev/v1alpha1',
  kind,
  metadata: { name },
  spec,
});
const workflowFile = (spec: object, ...others: readonly object[]): string =>
  fileOf([objectOf('Workflow', 'try', spec), ...others].map((each) => JSON.stringify(each)).join('\n'));
const task = (name: string, ...args: readonly unknown[]) => ({ task: `shop.${name}`, args });

function run(file: string, words: readonly string[] = [], stdin = ''): CliProcess {
  return startCli(['run', file, '--app', 'shop', '-c', '4', ...words], { cwd: laptop, env, stdin });
}

/** A process that has ended may wait for ever for somebody to collect it. */
function isAlive(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

async function expectNothingLeft(err: string): Promise<void> {
  const [, pids = '', socket = ''] = /holds (\d+ \d+ \d+) (\S+) now/.exec(err) ?? [];
  expect(pids).not.toBe('');
  await vi.waitFor(() => expect(pids.split(' ').filter(isAlive)).toEqual([]), polling);
  await vi.waitFor(() => expect(existsSync(dirname(socket))).toBe(false), polling);
}

describe.concurrent('the local runner `arpeggio run`, with a Celery app that has no Redis client installed,', () => {
  test('shows the output and progress of tasks, and prints only the result to stdout', async ({ expect }) => {
    const gate = join(folder, 'gate');
    const cli = run(workflowFile({ group: [task('talk'), task('signals_heard'), task('report', gate)] }), [], 'input');
    await cli.says('spec.group[2]  3/4');
    writeFileSync(gate, '');
    const { code, out, err } = await cli.ended;
    expect([code, JSON.parse(out)]).toEqual([0, ['', ['celeryd_init', 'worker_init', 'worker_process_init'], null]]);
    const lines = err.split('\n');
    expect(lines.filter((line) => line.startsWith('[shop.talk group[0]]'))).toEqual(
      ['printed', 'a warning', 'logged', '100%'].map((line) => `[shop.talk group[0]] ${line}`),
    );
    expect(lines).toContain('of a program');
    expect(lines.filter((line) => line.includes('do use the real database and all other services'))).toHaveLength(1);
    expect(lines.slice(-3)).toEqual([
      '[arpeggio] heard worker_process_shutdown',
      '[arpeggio] heard worker_shutdown',
      '',
    ]);
  });

  test('runs the tasks that other tasks send, without contacting a broker', async ({ expect }) => {
    const { code, err } = await run(workflowFile(task('send_in_every_way')), ['--tasks', 'tasks.ts']).ended;
    const said = [...err.matchAll(/^\[shop\.say\] (.*)/gm)].map(([, words]) => words);
    expect([code, said.toSorted()], err).toEqual([
      0,
      [
        ...['[2, [3, 4], 8] by a chord', 'after a countdown', 'by a named URL', 'by a program', 'by another app'],
        ...['by delay', 'by its own connection'],
      ],
    ]);
    expect(err).toMatch(/^not run: shop\.say, which is due in 23h5\dm$/m);
    expect(err).toContain('[billing.charge] was sent by another task, but did not run');
    expect(err).toMatch(
      /\[shop\.divide\] was sent by another task and failed: ZeroDivisionError.*\nTraceback.*\n.*shop\.py/,
    );
    expect(err).toContain('shop.say has failed with ChordError after ZeroDivisionError');
    expect(visits).toBe(0);
  });

  test("passes small and large values between Python and TypeScript tasks, and enforces the tasks' limits", async ({
    expect,
  }) => {
    const group = [
      { chain: [task('add', 1, 2), { task: 'double' }, task('add', 1)] },
      { chain: [task('grow', 3_000_000), task('measure')] },
      { map: { task: 'double', range: 3, chunk: 2 } },
      { map: { task: 'shop.add', over: [[1, 2]], unpack: true, chunk: 2 } },
      task('dawdle'),
      { map: { task: 'shop.now', range: 3 } },
    ];
    const beganAt = Date.now() / 1000;
    const queue = objectOf('TaskQueue', 'default', { largeValues: { above: '64Ki' } });
    const { out, err } = await run(workflowFile({ group }, queue), ['--tasks', '.']).ended;
    const results = JSON.parse(out === '' ? '[]' : out) as unknown[];
    expect(results.slice(0, -1), err).toEqual([7, [3_000_000, true], [0, 2, 4], [3], 'in time']);
    expect(Math.max(...(results.at(-1) as number[])) - beganAt).toBeGreaterThan(0.4);
  });

  test("explains each failure with the stack frames of the user's own code", async ({ expect }) => {
    const deaths = ['crash', 'exit', 'leave', 'kill'].map((how) => ({
      ...task('die', how),
      retry: { onLost: 'Fail' },
    }));
    const linkError = [task('complain')];
    const group = [...deaths, { ...task('divide', 1, 0), linkError }, { task: 'refuse', linkError }];
    const { code, out, err } = await run(workflowFile({ group }), ['--tasks', 'tasks.ts']).ended;
    expect([code, out]).toEqual([1, '']);
    const [, ...told] = err.slice(err.indexOf('try: Failed')).split(/^spec\.group\[\d\]: /m);
    const frame = String.raw`\nTraceback \(most recent call last\):\n  File "[^"]*shop\.py", line \d+, in \w+\n    `;
    expect(told.slice(0, 5)).toEqual(
      [
        String.raw`SIGSEGV\)\.${frame}ctypes.string_at\(0\)\n[^]*Put breakpoint\(\) before it`,
        String.raw`${frame}sys.exit\(3\)\n +~+\^+\nSystemExit: 3\nA task must not exit its process`,
        String.raw`exitcode 4\.${frame}os._exit\(4\)\nA task must not exit its process`,
        String.raw`SIGKILL\)\.\nSIGKILL usually means that the system ran out of memory`,
        String.raw`ZeroDivisionError: division by zero${frame}return x / y\n`,
      ].map((pattern) => expect.stringMatching(new RegExp(pattern)) as string),
    );
    expect(err).toContain(
      '[shop.complain group[4].linkError[0]] shop.divide has failed with ChordError after ZeroDivision',
    );
    expect(err).toContain('[shop.complain group[5].linkError[0]] refuse has failed with ChordError after RangeError');
    expect(err).not.toMatch(/site-packages|arpeggio_l|start_module/);
  });

  test('prints the traceback of identical failures once, says how to fix results that cannot be serialized, and passes large ones', async ({
    expect,
  }) => {
    const same = { map: { task: 'shop.divide', over: [1, 2, 3].map((x) => [x, 0]), unpack: true } };
    const group = [same, task('divide', 'a', 1), task('opaque')];
    const { err } = await run(workflowFile({ group })).ended;
    const told = err.slice(err.indexOf('try: Failed'));
    expect(told.match(/^spec\.group\[0\].*ZeroDivisionError/gm), told).toHaveLength(3);
    expect(told.match(/^\w+Error(?=: )/gm)).toEqual(['ZeroDivisionError', 'TypeError']);
    expect(told).toMatch(/^spec\.group\[2\].*EncodeError.*register_type/m);
    const large = await run(workflowFile({ chain: [task('grow', 2_000_000), task('measure')] })).ended;
    expect(large.out, large.err).toBe('[2000000, true]\n');
  });

  test('on Ctrl-C stops the task and the tasks that it sent, runs the `finally` tasks, and leaves nothing behind', async ({
    expect,
  }) => {
    const cli = run(workflowFile({ ...task('hold'), finally: [{ ...task('say', 'at last'), immutable: true }] }));
    await cli.says(' now\n');
    cli.signal('SIGINT');
    const { code, err } = await cli.ended;
    expect([code, err.match(/holds|cleaned up|at last|not run/g)]).toEqual([130, ['holds', 'cleaned up', 'at last']]);
    await expectNothingLeft(err);
  });

  test('leaves nothing behind when it is killed, although the task ignores signals', async () => {
    const cli = run(workflowFile(task('hold', true)));
    await cli.says(' now\n');
    cli.signal('SIGKILL');
    await expectNothingLeft((await cli.ended).err);
  });

  test('opens a prompt at a breakpoint, and pauses time limits there', async ({ expect }) => {
    const typed = 'p len(rows) * 111\n!import time; time.sleep(6.5); rows.append(4)\nc\n';
    const { code, out, err } = await run(workflowFile(task('inspect_it', [1, 2])), [], typed).ended;
    expect([code, out], err).toEqual([0, '7\n']);
    expect(err).toMatch(/^\[shop\.inspect_it\] has stopped in the debugger[^]*^\(Pdb\) 222$/m);
  });

  test('continues a Workflow saved by `kubectl arpeggio pull`, and with `--pdb` opens the debugger where it fails again', async ({
    expect,
  }) => {
    const workflow = objectOf('Workflow', 'nightly', { chain: [task('die', 'exit'), task('divide', 0)] });
    const results = [{ step: 1, member: 0, path: 'spec.chain[0]', task: 'shop.die', result: 42 }];
    const pulled = fileOf(JSON.stringify({ workflow, results }));
    const { code, err } = await run(`--from=${pulled}`, ['--pdb'], 'p x, y\nc\n').ended;
    expect(code).toBe(1);
    expect(err).toMatch(/-> return x \/ y\n\(Pdb\) \(42, 0\)\n[^]*nightly: Failed.*ZeroDivisionError/);
  });
});

describe.concurrent('the local runner `arpeggio run`', () => {
  const inFolder = (...words: readonly string[]) => startCli(['run', ...words], { cwd: folder, env }).ended;

  test('imports a file of `@shared_task` tasks under its full module name within its package', async ({ expect }) => {
    fileOf('', 'src/lab/__init__.py');
    fileOf('from celery import shared_task\n@shared_task\ndef one(): return 1', 'src/lab/tasks.py');
    const file = workflowFile({ task: 'lab.tasks.one' });
    expect(await inFolder(file, '--tasks', 'src/lab', '--quiet')).toEqual({ code: 0, out: '1\n', err: '' });
  });

  test('runs single calls of a BatchTask in batches, and alone after their process has died', async ({ expect }) => {
    const source = [
      'import os, celery, arpeggio_celery\napp = celery.Celery()',
      '@app.task(base=arpeggio_celery.BatchTask, batch_size=3)',
      "def size(items): return os._exit(1) if 'exit' in items else [len(items)] * len(items)",
    ];
    const over = [1, 2, 3, 4, 'exit', 6];
    const file = workflowFile({
      chain: [{ map: { task: 'sizes.size', over, maxFailures: 1, retry: { maxRetries: 0 } } }],
    });
    const { code, out, err } = await inFolder(file, '-t', fileOf(source.join('\n'), 'sizes.py'), '-c', '1');
    expect([code, JSON.parse(out || 'null')], err).toEqual([0, [3, 3, 3, 1, null, 1]]);
  });

  const pickling = (name: string, backend: string): string => {
    const source = [
      `import os, pathlib, sys, celery\nos.environ['CELERY_RESULT_BACKEND'] = '${backend}'`,
      "app = celery.Celery(task_serializer='pickle', result_serializer='pickle', accept_content=['json', 'pickle'])",
      '@app.task\ndef same(value): return value',
      '@app.task\ndef ask(): return [sys.argv[-1], repr(same.delay({1}).get(disable_sync_subtasks=False))]',
      "@app.task\ndef path(_): return pathlib.Path('/')",
    ];
    return fileOf(source.join('\n'), `${name}.py`);
  };

  test('refuses an app that pickles its results into Redis, because a cluster cannot read them', async ({ expect }) => {
    const { code, err } = await inFolder(workflowFile({ task: 'pickles.ask' }), '-t', pickling('pickles', 'redis://'));
    expect([code, err]).toEqual([2, expect.stringMatching(/as pickle.* set result_serializer = 'json'/)]);
  });

  test('passes JSON between the steps of an app that pickles into a store of its own, as a pool does, and pickles between its plain tasks', async ({
    expect,
  }) => {
    const words = ['-t', pickling('stores', 'django-db'), '-c', '2'];
    const { out, err } = await inFolder(workflowFile({ task: 'stores.ask' }), ...words);
    expect(out, err).toBe('["worker", "{1}"]\n');
    const chain = [{ task: 'stores.path', args: [0] }, { task: 'stores.same' }];
    const failed = await inFolder(workflowFile({ chain }), ...words);
    expect(failed.err).toContain('EncodeError');
    expect(failed.err).not.toContain('WorkerLost');
  });

  test("says why an app cannot be imported, showing only the stack frames of the user's code", async ({ expect }) => {
    fileOf("import os\nKEY = os.environ['NO_SUCH_KEY']", 'broken.py');
    const { code, err } = await inFolder(workflowFile({ task: 'any' }), '--app', 'broken');
    expect([code, err.match(/site-packages|importlib|arpeggio_l/)]).toEqual([2, null]);
    expect(err).toMatch(
      /^arpeggio: --app broken cannot be imported: KeyError: 'NO_SUCH_KEY'; .* set it for this command\nTraceback.*\n.*broken\.py", line 2/,
    );
  });

  test.for([
    ['without its settings', {}],
    ['with its settings', { DJANGO_SETTINGS_MODULE: 'django.conf.global_settings' }],
  ] as const)(
    "says that a file of Django tasks must be loaded through the project's Celery app (%s)",
    async ([, variables], { expect }) => {
      const file = fileOf('from django.contrib.auth.models import User', `${randomUUID()}/orders.py`);
      const own = await celeryPython({ requirements: withDjangoResults });
      const words = ['run', workflowFile({ task: 'any' }), '--tasks', file, '--python', own];
      const { code, err } = await startCli(words, { cwd: folder, env: { ...env, ...variables } }).ended;
      expect([code, err]).toEqual([2, expect.stringContaining("; Django is set up by the project's Celery app")]);
    },
  );

  test('says how to install Celery when the virtualenv lacks it', async ({ expect }) => {
    execFileSync(python, ['-m', 'venv', '--without-pip', join(folder, 'bare')]);
    const { code, err } = await inFolder(workflowFile({ task: 'any' }), '--app', 'any', '--python', 'bare');
    expect(code).toBe(2);
    expect(err).toMatch(/^arpeggio: \S+\/bare\/bin\/python has no Celery .* or run: \S+ -m pip install celery\n$/);
  });

  test('runs the example of a Celery app', async ({ expect }) => {
    const words = ['run', 'workflow.yaml', '--app', 'tasks', '--name', 'training'];
    const own = await celeryPython({ requirements: exampleRequirements() });
    const cli = new CliProcess([...words, '--python', own], { cwd: join(root, 'examples/celery-app'), env });
    const { out, err } = await cli.ended;
    expect(out, err).toBe('{"r2": 0.993, "houses": 36}\n');
  });

  test('sets Django up in processes that are spawned, as on macOS, and replaces a process that exits', async ({
    expect,
  }) => {
    const killer = 'import os, celery\n@celery.shared_task\ndef once(mark):\n  if not os.path.exists(mark):\n';
    fileOf(`from shop import app\n${killer}    open(mark, 'w').close(); os._exit(1)`, 'django/site_app.py');
    const connection = redis.connection();
    const PYTHONPATH = `${folder}/django:${root}/test/cluster/django-shop`;
    const local = await startLocalCelery({
      app: 'site_app.py',
      requirements: withDjangoResults,
      connection,
      concurrency: 1,
      spawns: true,
      env: { SHOP_SECRET: 'secret', PYTHONPATH },
    });
    const workflows = CeleryWorkflows.overLocal(connection, local);
    const receipt = { task: 'shop.tasks.receipt', immutable: true };
    const { result } = await workflows.run({ chain: [{ task: 'site_app.once', args: [`${folder}/mark`] }, receipt] });
    workflows.close();
    await local.stop();
    expect(result, local.output()).toBe('"celery"');
  });
});
