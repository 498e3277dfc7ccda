import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { arpeggio, startCli } from './bundled-cli.ts';
import { CliProcess, root, type Ended } from './process.ts';

const tasks = 'test/scenarios/cli/tasks';

function workflow(spec: object, name = 'try'): string {
  return JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name }, spec });
}

function run(spec: object, ...options: readonly string[]): Promise<Ended> {
  return startCli(['run', '-', '-t', tasks, ...options], { stdin: workflow(spec) }).ended;
}

describe('`arpeggio run` with the example Workflows', () => {
  test.each([
    { file: 'sum-of-squares', name: 'sum-of-squares', out: /^385\n$/ },
    { file: 'risky-division', name: 'safe-division', out: /^2.5\n$/ },
    { file: 'image-thumbnail', name: 'image-thumbnail', out: /"message":"your thumbnail of 16 x 12 is ready"/ },
    { file: 'ml-pipeline', name: 'ml-pipeline', out: /^{"r2":0\.99/ },
    { file: 'conditional', name: 'conditional', out: /^{.*}\n$/ },
    { file: 'sales-report', name: 'sales-report', out: /{"north":1650,"south":2800,"west":-300}/ },
    { file: 'sales-report', name: 'invoices', out: /^\[2, ?3, ?12\]\n$/ },
    { file: 'dynamic-map', name: 'dynamic-map', out: /^.+\n$/ },
    { file: 'dynamic-map', name: 'chunked-map', out: /^25\n$/ },
    { file: 'dynamic-map', name: 'batched-map', out: /^\[1, ?2, ?3, ?4(, ?null){4}, ?9\]\n$/ },
  ])('the example $name runs, and prints only its result to stdout', async ({ file, name, out }) => {
    const ended = await arpeggio(
      'run',
      `examples/${file}/workflow.yaml`,
      '--tasks',
      `examples/${file}`,
      '--name',
      name,
    );
    expect(ended).toMatchObject({ code: 0, out: expect.stringMatching(out) as string });
    expect(ended.err).toMatch(/Succeeded in .*: \d+ of \d+ tasks succeeded(, \d+ [a-z ]+)*\n/);
  });

  test('a run reuses the `--cache-file` of an earlier run, and overwrites no other file', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-cache-'));
    const cache = { ttl: '1h' };
    const chain = [
      { task: 'numbers', cache },
      { map: { task: 'twice', cache: { ...cache, version: '1' } } },
      { task: 'talkative' },
    ];
    const file = join(folder, 'cache');
    const other = join(folder, 'notes');
    expect(await run({ chain }, '--cache-file', file)).toMatchObject({ code: 0, out: '[2,4,6]\n' });
    const again = await run({ chain }, '--cache-file', file, '-o', 'status');
    const { result, cost } = JSON.parse(again.out) as WorkflowStatus;
    expect([again.code, result]).toEqual([0, [2, 4, 6]]);
    expect(again.err).toContain('5 of 5 tasks succeeded; 4 from the cache');
    // Only the last step has no cache.
    expect(cost).toMatchObject({ settled: true, steps: [{ slotSeconds: cost?.slotSeconds }] });
    expect(cost?.slotSeconds?.running).toBeGreaterThan(0);
    writeFileSync(other, 'my notes');
    expect((await run({ chain }, '--cache-file', other)).err).toContain(
      'it is not a cache file written by arpeggio run',
    );
    rmSync(folder, { recursive: true });
  });

  test('the entries of `--cache-file` end with an edit of an imported file, a variable or `.env`, unless they have a version', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-cache-'));
    const source =
      "import { tax } from './tax.mjs';\nprocess.loadEnvFile();\n" +
      'export const gross = (net) => net + tax + Number(process.env.FEE) + Number(process.env.TIP);';
    writeFileSync(join(folder, 'prices.mjs'), source);
    const gross = { task: 'gross', args: [100] };
    const group = [{ ttl: '1h' }, { ttl: '1h', version: '1' }].map((cache) => ({ ...gross, cache }));
    const argv = ['run', '-', '-t', join(folder, 'prices.mjs'), '--cache-file', join(folder, 'cache')];
    const runWith = async (tax: number, FEE: string, tip = 0): Promise<unknown> => {
      writeFileSync(join(folder, 'tax.mjs'), `export const tax = ${tax};`);
      writeFileSync(join(folder, '.env'), `TIP=${tip}`);
      const options = { stdin: workflow({ group }), env: { ...process.env, FEE }, cwd: folder };
      return JSON.parse((await startCli(argv, options).ended).out);
    };
    expect(await runWith(10, '0')).toEqual([110, 110]);
    expect(await runWith(20, '0')).toEqual([120, 110]);
    expect(await runWith(20, '1')).toEqual([121, 110]);
    expect(await runWith(20, '1', 2)).toEqual([123, 110]);
    rmSync(folder, { recursive: true });
  });

  test('a second run with the same `--cache-file` computes only the new items of a map that returns binary arrays', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-cache-'));
    const runOver = (over: readonly number[]): Promise<Ended> => {
      const map = { task: 'as_arrays', over, batch: 3, binary: true, cache: { ttl: '1h' } };
      return run({ chain: [{ map }, { task: 'firsts' }] }, '--cache-file', join(folder, 'cache'));
    };
    await runOver([2, 3, 4, 5]);
    const { out, err } = await runOver([9, 5, 3, 8, 4]);
    expect(JSON.parse(out)).toEqual([7.5, 3.5, 1.5, 6.5, 2.5]);
    expect(err.match(/computes .*/g)).toEqual(['computes 9 8']);
    rmSync(folder, { recursive: true });
  });

  test('the example risky-division exits with 1, names the failed step, and prints no result', async () => {
    const file = 'examples/risky-division/workflow.yaml';
    const argv = ['run', file, '--tasks', 'examples/risky-division', '--name', 'risky-division'];
    // From the sources: the bundle has no run-task.ts that a stack could name.
    const ended = await new CliProcess(argv).ended;
    expect(ended).toMatchObject({ code: 1, out: '' });
    expect(ended.err).toContain('spec: task divide failed with ZeroDivisionError: division by zero\n    at divide');
    expect(ended.err).toContain('Succeeded   on_fail  spec.linkError[0]');
    expect(ended.err).not.toContain('run-task.ts');
  });

  test("a failure outside any task is reported once, with its path in the Workflow's spec", async () => {
    const { code, err } = await run({ chain: [{ task: 'word' }, { map: { task: 'word' } }] });
    expect(code).toBe(1);
    expect(err).toContain('\nspec.chain[1] failed with NotAList: the input of the map is not a list');
  });
});

describe('when it runs a Workflow locally, `arpeggio run`', () => {
  test('prints a line for each state change, and labels the output of tasks with their names', async () => {
    const { code, err, out } = await run({
      chain: [{ task: 'talkative', args: ['hi'] }, { task: 'talkative_inline' }, { task: 'talkative_apart' }],
    });
    expect({ code, out }).toEqual({ code: 0, out: '"hi"\n' });
    for (const line of [
      '[talkative chain[0]] said hi',
      '[talkative chain[0]] cried hi',
      '[talkative chain[0]] logged word=hi',
      '[talkative_inline chain[1]] said inline hi',
      '[talkative_apart chain[2]] said apart hi',
      '[talkative_apart chain[2]] past JavaScript hi',
    ])
      expect(err).toContain(`${line}\n`);
    expect(err).toMatch(/^ +\d+\.\d\ds {2}Succeeded {3}talkative {2}spec\.chain\[0\]/m);
  });

  test('prints only the result to stdout, even if a task writes there without `console.log`', async () => {
    const { code, out, err } = await run({ task: 'noisy' }, '-q', '-o', 'text');
    expect({ code, out }).toEqual({ code: 0, out: 'quiet\n' });
    expect(err).toBe('from a child\nto the descriptor\n');
  });

  test("passes all of the user's environment variables to tasks, and adds none of Arpeggio's", async () => {
    const env = { ...process.env, 'shop.url': 'http://shop/?a=b c' };
    const argv = ['run', '-', '-t', tasks, '-q'];
    const { out } = await startCli(argv, { stdin: workflow({ task: 'environment' }), env }).ended;
    const given = JSON.parse(out) as Record<string, string>;
    const ours = (names: object): string[] =>
      Object.keys(names)
        .filter((name) => name.startsWith('ARPEGGIO_'))
        .toSorted();
    expect(given).toMatchObject({ 'shop.url': 'http://shop/?a=b c' });
    expect(ours(given)).toEqual(ours(env));
  });

  test('can read the Workflow from a file that the shell passes as an open descriptor', () => {
    const command = 'exec "$0" cli/arpeggio.mjs run /dev/fd/9 -t "$1" -q 9<"$2"';
    const file = 'examples/sum-of-squares/workflow.yaml';
    const said = execFileSync('sh', ['-c', command, process.execPath, 'examples/sum-of-squares', file], { cwd: root });
    expect(said.toString()).toBe('385\n');
  });

  test.each([
    [['--quiet'], '"a word"\n', ''],
    [['-q', '-o', 'text'], 'a word\n', ''],
  ])('prints nothing but the result with the options %j', async (options, out, err) => {
    expect(await run({ task: 'word' }, ...options)).toEqual({ code: 0, out, err });
  });

  test('with `--output status` prints the full status that kubectl would show, also for a failed run', async () => {
    const { code, out } = await run({ chain: [{ task: 'third_time' }, { task: 'word' }] }, '-q', '-o', 'status');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({
      state: 'Failed',
      failures: [{ path: 'spec.chain[0]', type: 'RangeError', message: 'call 1' }],
      steps: [{ state: 'Failed' }, { state: 'Skipped' }],
    });
  });

  test('with `--output failures` lists each failed item and its error, even items that the status omits', async () => {
    const over = Array.from({ length: 43 }, (_, at) => `text ${at}`);
    const { code, out, err } = await run(
      { map: { task: 'word', over, batch: 2, maxFailures: '100%' } },
      '-o',
      'failures',
    );
    const failed = { path: 'spec.map', task: 'word', state: 'Continued', errorType: 'BatchMismatch' };
    expect(JSON.parse(out)).toMatchObject(over.map((text, item) => ({ ...failed, item, value: `"${text}"` })));
    expect([code, err]).toEqual([0, expect.stringContaining('22 tasks failed in total; -o failures lists each')]);
  });

  test('prints all digits of a numeric result', async () => {
    expect(await run({ task: 'large' }, '-q')).toMatchObject({ code: 0, out: '1152921504606846977\n' });
  });
});

describe('a Workflow run locally with `arpeggio run`', () => {
  test('supports maps, named results, conditions, retries, timers and undeclared queues', async () => {
    const spec = {
      chain: [
        { task: 'numbers', name: 'list', queue: 'anywhere' },
        { map: { each: { chain: [{ task: 'twice' }, { task: 'twice', when: 'result > 2' }] } } },
        { task: 'third_time', immutable: true, retry: { maxRetries: 5, backoff: '10ms', escalateTo: 'elsewhere' } },
        { task: 'word', immutable: true, countdown: '50ms', when: 'steps.list.result[0] == 2' },
      ],
      finally: [{ task: 'tidy' }],
    };
    const ended = await run(spec, '-c', '1');
    expect(ended).toMatchObject({ code: 0, out: '3\n' });
    expect(ended.err).toContain('attempt 3');
    expect(ended.err).toContain('PassedOver  word');
    expect(ended.err).toContain('tidy after Succeeded');
  });

  test('without any task ends at once', async () => {
    expect(await run({ group: [] }, '-q')).toMatchObject({ code: 0, out: '[]\n' });
  });

  test("exits with 130 if the Workflow's own file sets `cancel`", async () => {
    expect(await run({ task: 'word', cancel: true })).toMatchObject({ code: 130, out: '' });
  });

  test('exits with 1 when its deadline passes, after its errback has run', async () => {
    const { code, err } = await run({ task: 'polite', deadline: '300ms', linkError: [{ task: 'on_fail' }] });
    expect(code).toBe(1);
    expect(err).toContain('DeadlineExceeded');
    expect(err).toContain('on_fail polite');
  });
});

describe('cancelling `arpeggio run`', () => {
  const spec = {
    group: [{ task: 'polite' }, { task: 'leisurely' }],
    linkError: [{ task: 'on_fail' }],
    finally: [{ task: 'tidy' }],
  };

  test('Ctrl-C asks running tasks to stop, runs handlers, and exits with 130', async () => {
    const process = startCli(['run', '-', '-t', tasks, '-c', '2'], { stdin: workflow(spec) });
    await process.says('Running     polite');
    await process.says('Running     leisurely');
    process.signal('SIGINT');
    const { code, err, out } = await process.ended;
    expect({ code, out }).toEqual({ code: 130, out: '' });
    for (const said of ['Ctrl-C: cancelling', 'Cancelled   polite', 'on_fail polite', 'tidy after Cancelled'])
      expect(err).toContain(said);
  });

  test('a second Ctrl-C exits at once, even while tasks run', async () => {
    const process = startCli(['run', '-', '-t', tasks], { stdin: workflow({ task: 'rude' }) });
    await process.says('Running     rude');
    process.signal('SIGINT');
    await process.says('cancelling');
    const again = setInterval(() => process.signal('SIGINT'), 300);
    const { code, err } = await process.ended;
    clearInterval(again);
    expect(code).toBe(130);
    expect(err).toContain('exiting immediately');
  });

  test('SIGTERM cancels the run, and exits with 143', async () => {
    const process = startCli(['run', '-', '-t', tasks], { stdin: workflow({ task: 'polite' }) });
    await process.says('Running     polite');
    process.signal('SIGTERM');
    expect(await process.ended).toMatchObject({ code: 143 });
  });

  test('`--timeout` cancels the run, and exits with 124', async () => {
    const { code, err } = await run({ task: 'polite', finally: [{ task: 'tidy' }] }, '--timeout', '500ms');
    expect(code).toBe(124);
    expect(err).toContain('--timeout 500ms expired: cancelling');
    expect(err).toContain('tidy after Cancelled');
  });

  test('`--timeout` may be longer than the maximum delay of a Node timer', async () => {
    expect(await run({ task: 'twice', args: [2] }, '-q', '--timeout', '720h')).toEqual({
      code: 0,
      out: '4\n',
      err: '',
    });
  });
});

describe('the command `arpeggio run`', () => {
  const two = `${workflow({ task: 'word' }, 'one')}\n---\n${workflow({ task: 'word' }, 'two')}`;
  test.each([
    { why: 'no file', argv: ['run', 'nowhere.yaml', '-t', tasks], said: 'there is no file nowhere.yaml' },
    { why: 'a folder', argv: ['run', 'examples', '-t', tasks], said: 'examples is a folder' },
    { why: 'no tasks', argv: ['run', '-'], stdin: workflow({ task: 'word' }), said: 'needs --tasks MODULE' },
    {
      why: 'no module',
      argv: ['run', '-', '-t', 'nowhere'],
      stdin: workflow({ task: 'word' }),
      said: 'nowhere does not exist',
    },
    {
      why: 'a workflow in place of a module',
      argv: ['run', '-', '-t', 'examples/sum-of-squares/workflow.yaml'],
      stdin: workflow({ task: 'word' }),
      said: 'workflow.yaml is neither TypeScript nor JavaScript; give a task module that ends in .ts',
    },
    {
      why: 'an unknown task',
      argv: ['run', '-', '-t', tasks],
      stdin: workflow({ task: 'wrd' }),
      said: 'spec.task: no module given by --tasks exports this task; did you mean word?',
    },
    {
      why: 'several Workflows',
      argv: ['run', '-', '-t', tasks],
      stdin: two,
      said: 'stdin contains 2 Workflows: choose one with --name one or --name two'.replace('stdin', '-'),
    },
    { why: 'another name', argv: ['run', '-', '-t', tasks, '-n', 'three'], stdin: two, said: 'it contains one, two' },
    { why: 'a broken file', argv: ['run', '-', '-t', tasks], stdin: 'kind: [', said: 'stdin:1:' },
    {
      why: 'an invalid spec',
      argv: ['run', '-', '-t', tasks],
      stdin: workflow({ tsk: 'word' }),
      said: 'spec.tsk: unknown field; did you mean task?',
    },
    {
      why: 'a key that YAML 1.1 reads as true, with the warning that explains it',
      argv: ['run', '-', '-t', tasks],
      stdin: workflow({ task: 'word', args: [] }).replace('"args":[]', '"retry":{on: [Timeout]}'),
      said: 'warning: kubectl reads on as true',
    },
    {
      why: 'a suspended run',
      argv: ['run', '-', '-t', tasks],
      stdin: workflow({ task: 'word', suspend: true }),
      said: 'a local run cannot be resumed',
    },
    { why: 'an unknown option', argv: ['run', '-', '--fast'], said: "unknown option '--fast'" },
    {
      why: 'a module that throws',
      argv: ['run', '-', '-t', 'test/scenarios/cli/broken.mjs'],
      stdin: workflow({ task: 'word' }),
      said: 'the module is broken on purpose',
    },
  ])('exits with 2 and suggests a remedy when it is used wrongly: $why', async ({ argv, stdin = '', said }) => {
    const ended = await startCli(argv, { stdin }).ended;
    expect(ended).toEqual({ code: 2, out: '', err: expect.stringContaining(said) as string });
  });

  test('prints help and the version to stdout, and does not treat them as errors', async () => {
    expect(await arpeggio('--help')).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringContaining('Examples') as string,
    });
    expect(await arpeggio('run', '-h')).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringContaining('Exit codes') as string,
    });
    expect(await arpeggio('--version')).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) as string,
    });
  });
});

describe('a task module that `arpeggio run` cannot load', () => {
  test.each([
    {
      file: 'data.json',
      text: '{}',
      said: ' is neither TypeScript nor JavaScript; give a task module that ends in .ts',
    },
    { file: 'enum.ts', text: '\nenum A {\n  B C,\n}\n', said: ':3: SyntaxError: Expected' },
    { file: 'broken.ts', text: 'export function x( {', said: ':1: SyntaxError: ' },
    { file: 'throws.ts', text: '\n\nthrow new TypeError("at load");', said: ':3: TypeError: at load' },
    { file: 'text.mjs', text: 'throw "just text";', said: ' threw just text' },
    { file: 'far.ts', text: 'import "./nowhere.ts";', said: ":1: Error: Cannot find module '" },
  ])('is reported with its location and a remedy, and without a stack trace: $file', async ({ file, text, said }) => {
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-cli-'));
    const path = join(folder, file);
    writeFileSync(path, text);
    const { ended } = startCli(['run', '-', '-t', path], { stdin: workflow({ task: 'x' }) });
    const { code, out, err } = await ended;
    rmSync(folder, { recursive: true });
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(`arpeggio: --tasks: ${path}${said}`);
    expect(err).not.toMatch(/\n\s+at /);
  });
});

test('`arpeggio run` loads tasks from several modules and folders together', async () => {
  const spec = { chain: [{ task: 'numbers' }, { task: 'total' }] };
  const { ended } = startCli(
    ['run', '-', '-q', '-t', `${root}/${tasks}/more-tasks.mjs`, '-t', 'examples/sum-of-squares'],
    {
      stdin: workflow(spec),
    },
  );
  expect(await ended).toMatchObject({ code: 0, out: '6\n' });
});
