import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { runShutdownHooks } from '#cli/testing/run-shutdown-hooks.ts';
import { shutDownModules } from '#worker/tasks/shut-down-modules.ts';
import { onShutdown } from '#worker/tasks/task-api.ts';
import { startCli } from './bundled-cli.ts';

/** Runs a command on a module that has `note`, and returns what the module has noted as well. */
async function run(source: string, spec: object, command = ['run', '--concurrency', '1']) {
  const folder = mkdtempSync(join(tmpdir(), 'tasks-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const notes = join(folder, 'notes');
  writeFileSync(notes, '');
  const prelude = `import { appendFileSync } from 'node:fs';
    import { onShutdown, task } from 'arpeggio';
    const note = (text) => appendFileSync(${JSON.stringify(notes)}, text + ';');`;
  writeFileSync(join(folder, 'tasks.mjs'), `${prelude}\n${source}`);
  const stdin = JSON.stringify({
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'Workflow',
    metadata: { name: 'a' },
    spec,
  });
  const ended = await startCli([...command, '-', '--tasks', folder], { stdin }).ended;
  return { ...ended, notes: readFileSync(notes, 'utf8') };
}

describe.each(['{}', '{ ownProcess: true }', '{ inline: true }'])(
  'under `arpeggio run`, with the task options %s,',
  (options) => {
    test('the command runs all shutdown hooks and exit handlers and then exits, even if some hooks fail and a timer is still active', async () => {
      const source = `let isUsed = false;
      const later = (text) => new Promise((resolve) => setTimeout(() => resolve(isUsed && note(text)), 150));
      setInterval(() => undefined, 1000);
      onShutdown(() => later('closed'));
      onShutdown(() => process.exit(3));
      onShutdown(() => Promise.reject(new Error('cannot flush')));
      onShutdown(() => later('flushed'));
      process.on('beforeExit', () => void later('beforeExit'));
      process.on('exit', () => isUsed && note('exit'));
      export const track = task(${options}, () => (isUsed = true));`;
      const ended = await run(source, { task: 'track' });
      expect(ended).toMatchObject({ code: 0, out: 'true\n', notes: 'flushed;closed;beforeExit;exit;' });
      expect(ended.err).toContain('a shutdown hook failed: Error: cannot flush');
      expect(ended.err).toContain('process.exit was called during the shutdown');
    });

    test('the next task gets freshly loaded task modules after an uncaught error', async () => {
      const source = `import { EventEmitter } from 'node:events';
      let [isDropped, isDead] = [false, false];
      const { promise: died, resolve } = Promise.withResolvers();
      setInterval(() => {
        if (!isDropped || isDead) return;
        isDead = true;
        setImmediate(resolve);
        new EventEmitter().emit('error', new Error('connection lost'));
      }, 10);
      onShutdown(() => isDead && note('closed'));
      export const drop = task(${options}, () => ((isDropped = true), died));
      export const query = task(${options}, () => (isDead ? 'dead' : 'ok'));`;
      const ended = await run(source, { chain: [{ task: 'drop' }, { task: 'query', immutable: true }] });
      expect(ended).toMatchObject({ code: 0, out: '"ok"\n', notes: 'closed;' });
      expect(ended.err).toContain('uncaught error in a task module: Error: connection lost');
    });
  },
);

test('a worker thread runs its shutdown hooks after its task has failed with an uncaught error', async () => {
  const source = `onShutdown(() => note('closed'));
    export const fail = () => new Promise(() => setImmediate(() => { throw new Error('no'); }));`;
  expect(await run(source, { task: 'fail' })).toMatchObject({ code: 1, notes: 'closed;' });
});

test('an idle worker thread shuts down after an uncaught error that belongs to no task, and a failing `exit` handler is logged', async () => {
  const source = `let calls = 0;
    onShutdown(() => calls > 0 && note('closed'));
    process.on('exit', () => { throw new Error('cannot flush'); });
    export const leave = () => {
      calls += 1;
      setImmediate(() => queueMicrotask(() => { throw new Error('lost'); }));
    };`;
  const ended = await run(source, { task: 'leave' });
  expect(ended).toMatchObject({ code: 0, notes: 'closed;' });
  expect(ended.err).toMatch(/uncaught error .*: Error: lost[^]*a shutdown hook failed: Error: cannot flush/);
});

test("`arpeggio check` runs the task modules' shutdown hooks, and exits although a module keeps a timer active", async () => {
  const source = `setInterval(() => undefined, 1000); onShutdown(() => note('closed')); export const add = () => 1;`;
  expect(await run(source, { task: 'add' }, ['check'])).toMatchObject({ code: 0, notes: 'closed;' });
});

test('a shutdown hook that hangs is logged with its source location, and the other hooks are still called', async () => {
  const other = vi.fn();
  const onError = vi.fn();
  onShutdown(other);
  onShutdown(() => new Promise(() => undefined));
  await shutDownModules(onError, { timeoutMs: 20, emitsBeforeExit: false });
  expect(other).toHaveBeenCalledOnce();
  const traceback = expect.stringMatching(/did not finish in time\n.*module-life-cycle\.test\.ts/) as string;
  expect(onError.mock.calls).toMatchObject([[{ isInShutdown: true, traceback }]]);
});

test("the test helper `runShutdownHooks` runs each shutdown hook once, and does not call the process's exit handlers", async () => {
  const hook = vi.fn();
  const handler = vi.fn();
  process.on('beforeExit', handler);
  onTestFinished(() => void process.off('beforeExit', handler));
  onShutdown(hook);
  await runShutdownHooks();
  await runShutdownHooks();
  expect([hook.mock.calls.length, handler.mock.calls.length]).toEqual([1, 0]);
});

test('`arpeggio check` reports the unknown keywords and surplus `args` that would fail a TypeScript task', async () => {
  const source = `export const wipe = (folder) => note(folder);
    export const purge = task({ bind: true }, (context, folder, { dryRun }) => dryRun);`;
  const kwargs = { dryRun: true };
  const chain = [
    { task: 'wipe', args: ['/data'], kwargs },
    { task: 'purge', kwargs },
    { task: 'wipe', args: ['/tmp'] },
    { task: 'wipe' },
  ];
  const checked = await run(source, { chain }, ['check', '--output', 'json']);
  const problem = 'TypeError: no parameter is called dryRun; the parameters are folder';
  expect(JSON.parse(checked.out)).toMatchObject([
    { severity: 'error', path: 'spec.chain[0].kwargs', message: expect.stringContaining(problem) as string },
    { severity: 'error', path: 'spec.chain[2].args' },
  ]);
  const ended = await run(source, { chain });
  expect(ended).toMatchObject({ code: 1, notes: '', err: expect.stringContaining(problem) as string });
});

test.each([
  { how: 'in code', line: "process.env.TZ = 'Asia/Tokyo';" },
  {
    how: 'through a .env file',
    line: `const file = import.meta.dirname + '/.env';
      appendFileSync(file, 'TZ=Asia/Tokyo\\n');
      process.loadEnvFile(file);`,
  },
])(
  'the time zone that a task module sets $how applies in its thread, and in a thread that replaces it',
  async ({ line }) => {
    const source = `delete process.env.TZ;
    ${line}
    const paidAt = new Date('2027-01-31T20:00:00Z');
    const format = new Intl.DateTimeFormat('sv');
    export const day = () => [paidAt.getHours(), format.format(paidAt)];
    export const exit = () => process.exit(1);`;
    const steps = [{ task: 'day' }, { task: 'exit', onFailure: 'Continue' }, { task: 'day' }];
    const { out } = await run(source, { group: steps });
    expect(JSON.parse(out)).toEqual([[5, '2027-02-01'], null, [5, '2027-02-01']]);
  },
);

test('`arpeggio run` warns of a mistaken reference before it passes the text to the task', async () => {
  const ended = await run('export const echo = (text) => text;', { task: 'echo', args: ['$(tasks.day.results.date)'] });
  expect(ended).toMatchObject({ code: 0, out: '"$(tasks.day.results.date)"\n' });
  expect(ended.err).toMatch(/warning: spec\.args\[0\]: .* write \{\$result: day\} as a whole value/);
});

test("an inline task's handler of SIGTERM runs after the `finally` steps of the cancelled run, and keeps the exit code", async () => {
  const source = `import { current } from 'arpeggio';
  process.on('SIGTERM', () => { note('handler'); process.exit(0); });
  export const tidy = task({ inline: true }, () => note('finally'));
  export const stop = task({ inline: true }, () => {
    process.kill(process.pid, 'SIGTERM');
    return new Promise((resolve) => current().signal.addEventListener('abort', resolve));
  });`;
  const ended = await run(source, { task: 'stop', finally: [{ task: 'tidy' }] });
  expect(ended).toMatchObject({ code: 143, notes: 'finally;handler;' });
});
