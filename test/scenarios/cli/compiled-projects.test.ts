import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { API, ModuleKind } from 'typescript/sync';
import { expect, onTestFinished, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { home, startCli } from './bundled-cli.ts';
import { root } from './process.ts';
import { writeProject, type Files } from './project-shapes.ts';

/** A project that has installed the package. */
function project(files: Files): string {
  const exports = { '.': './cli/tasks.mjs', './client': './cli/client.mjs', './testing': './cli/testing.mjs' };
  const folder = writeProject({ ...files, 'node_modules/arpeggio/package.json': { exports } });
  symlinkSync(join(home, 'cli'), join(folder, 'node_modules/arpeggio/cli'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const tasks = `import { current, Ignore, onShutdown, Reject, task } from 'arpeggio';
import * as client from 'arpeggio/client';
onShutdown(() => console.error('hook ran'));
export const whoami = task({ name: 'who' }, () => [current().request.task, typeof client]);
export const retried = () => current().request.retries || current().retry({ countdown: 0 });
export function requeued() {
  if (!current().request.redelivered) throw new (class extends Reject {})('', { requeue: true });
  return 'again';
}
export function ignored(results) {
  console.log(JSON.stringify(results));
  throw new Ignore();
}`;

async function expectTasksToWork(cwd: string): Promise<void> {
  const group = ['who', 'retried', 'requeued'].map((task) => ({ task }));
  const spec = { chain: [{ group }, { task: 'ignored' }] };
  const stdin = JSON.stringify({
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'Workflow',
    metadata: { name: 'a' },
    spec,
  });
  const { err } = await startCli(['run', '-', '-t', 'dist'], { cwd, stdin }).ended;
  for (const said of ['[["who","object"],1,"again"]', 'NoResult', 'hook ran']) expect(err).toContain(said);
}

test.each([
  { format: 'esm', outfile: 'dist/tasks.mjs', minify: false },
  { format: 'cjs', outfile: 'dist/tasks.cjs', minify: true },
  ...inFullRun({ format: 'cjs', outfile: 'dist/tasks.js', minify: false }),
] as const)(
  'tasks bundled with their own copy of the arpeggio package in $outfile can use their context, retries, Reject and Ignore',
  async (options) => {
    const cwd = project({ 'tasks.ts': tasks });
    await build({
      ...options,
      absWorkingDir: cwd,
      entryPoints: ['tasks.ts'],
      bundle: true,
      platform: 'node',
      logLevel: 'error',
    });
    await expectTasksToWork(cwd);
  },
);

test.each(['commonjs', ...inFullRun('module')])('tasks compiled by `tsc` run in a package of type %s', async (type) => {
  const cwd = project({ 'package.json': { type } });
  using tsc = new API();
  const compilerOptions = { module: type === 'module' ? ModuleKind.ESNext : ModuleKind.CommonJS };
  mkdirSync(join(cwd, 'dist'));
  for (const [name, source] of Object.entries({ tasks: `export * from './all';`, all: tasks }))
    writeFileSync(join(cwd, `dist/${name}.js`), tsc.transpileModule(source, { compilerOptions }).outputText);
  await expectTasksToWork(cwd);
});

test('`importTasks` lets a vitest test load the tasks of a project that uses path aliases and decorators', async () => {
  const cwd = project({
    'tsconfig.json': { compilerOptions: { paths: { '@/*': ['./lib/*'] } } },
    'lib/size.ts': 'const same = <T,>(kind: T) => kind;\n@same export class Size { static small = 21; }',
    'tasks.ts': `import { current } from 'arpeggio';\nimport { Size } from '@/size';
      export const area = () => current().request.task + Size.small * 2;`,
    'area.test.mts': `import { writeFileSync } from 'node:fs';
      import { importTasks, runWorkflow } from 'arpeggio/testing';
      test('area', async () => {
        const tasks = await importTasks(new URL('tasks.ts', import.meta.url));
        writeFileSync('result', (await runWorkflow({ task: 'area' }, { tasks })).result);
      });`,
    // An installed package is not a link, and vitest leaves it to Node.
    'vitest.config.mjs': 'export default { test: { globals: true, server: { deps: { external: [/\\/cli\\//] } } } };',
  });
  await promisify(execFile)(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), 'run'], { cwd, env: {} });
  expect(readFileSync(join(cwd, 'result'), 'utf8')).toBe('area42');
});
