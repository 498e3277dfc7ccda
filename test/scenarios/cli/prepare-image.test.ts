// The last step of an image's build, on projects in a folder.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { bundledWorker } from '../../support/worker-process.ts';
import { startCli } from './bundled-cli.ts';
import { shapes, writeProject, type Files } from './project-shapes.ts';

const program = join(dirname(await bundledWorker()), 'prepare-image.mjs');
const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'probe' } };

function prepare(files: Files, tasks = '') {
  const folder = writeProject({ ...files, '.tmp/kept': '' });
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const env = { ARPEGGIO_TASKS: join(folder, tasks) };
  const { status, stderr } = spawnSync(process.execPath, [program], { cwd: folder, env, encoding: 'utf8' });
  const run = async () => {
    const stdin = JSON.stringify({ ...workflow, spec: { task: 'probe' } });
    const options = { cwd: folder, stdin, env: { ...process.env, TMPDIR: join(folder, '.tmp') } };
    const { out } = await startCli(['run', '-q', '-', '-t', '.'], options).ended;
    const cache = join(folder, '.tmp', `arpeggio-compiled-${process.getuid?.()}`);
    return { result: JSON.parse(out) as unknown, compiled: existsSync(cache) ? readdirSync(cache).length : 0 };
  };
  return { folder, status, stderr, run };
}

test('a project that was precompiled for a worker image compiles only the files that have changed since', async () => {
  const { folder, status, run } = prepare({
    'tasks.ts': `import { Size } from './size'; export const probe = async () => Size.Small + (await import('./late')).Late.One;`,
    'size.ts': 'export enum Size { Small = 20 }',
    'late.ts': 'export enum Late { One = 1 }',
  });
  expect([status, await run()]).toEqual([0, { result: 21, compiled: 0 }]);
  writeFileSync(join(folder, 'size.ts'), 'export enum Size { Small = 30 }');
  expect(await run()).toEqual({ result: 31, compiled: 1 });
});

test.each(inFullRun(...shapes))(
  'the build of a worker image accepts and precompiles this kind of project: $name',
  async ({ files, result }) => {
    const { status, stderr, run } = prepare(files);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(await run()).toEqual({ result, compiled: 0 });
  },
);

const prisma = {
  'tasks.ts': `import '@prisma/client';`,
  'node_modules/@prisma/client/index.js': `module.exports = require('.prisma/client/default');`,
};
const generated = 'node_modules/.prisma/client/default.js';
const lockOf = (entry: object) => ({ packages: { 'node_modules/odd': entry } });

test("the build of a worker image runs none of the project's code, and only warns of missing optional imports", () => {
  const exit = `require('node:fs').writeFileSync('ran', ''); process.exit(3);`;
  const { folder, status, stderr } = prepare({
    ...prisma,
    [generated]: exit,
    'package-lock.json': lockOf({ patched: {} }),
    'node_modules/.package-lock.json': lockOf({ patched: {} }),
    'more-tasks.ts': `import { Row } from 'types'; import 'installed'; import './bundle'; ${exit}
      try { require('tried'); } catch {}
      export const debug = (row: Row) => (row.isDebug ? import('./debug') : import('caught').catch(() => 0));`,
    'debug.ts': `import 'below';`,
    'bundle.js': `exports.native = () => require('wrapped'); ${exit}`,
    'node_modules/installed/index.js': exit,
  });
  expect([status, existsSync(join(folder, 'ran'))], stderr).toEqual([0, false]);
  const warned = [...stderr.matchAll(/^warning: .*?'(\w+)'/gm)].map(([, name]) => name);
  expect(warned).toEqual(['wrapped', 'tried', 'below', 'caught']);
});

test('the build of a worker image accepts a generated client of Prisma 4, which has no file default.js', () => {
  const { status, stderr } = prepare({
    ...prisma,
    'node_modules/@prisma/client/index.js': `module.exports = require('.prisma/client/index');`,
    'node_modules/.prisma/client/index.js': '',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test.each<{ what: string; files: Files; tasks?: string; says: RegExp }>([
  { what: 'a missing task module', files: {}, tasks: 'dist/tasks.js', says: /tasks\.js does not exist.*ignore file/s },
  { what: 'a missing file', files: { 'tasks.mts': `import './generated.js';` }, says: /generated\.js.*ignore file/s },
  {
    what: 'missing packages of an ES module',
    files: { 'tasks.mts': `import 'sharp'; export * from 'pg';` },
    says: /'sharp' imported from \S+tasks\.mts; install the package.*'pg'/s,
  },
  {
    what: 'a missing package below compiled CommonJS',
    files: { 'tasks.ts': `import './images';`, 'images.ts': `import 'sharp';` },
    says: /'sharp' imported from \S+images\.ts/,
  },
  {
    what: 'a missing file that a task imports later',
    files: { 'tasks.ts': 'export const report = () => import(`./report.ts`);' },
    says: /Cannot find module '\S+report\.ts'.*put it inside try or if/s,
  },
  {
    what: 'a missing dependency of an installed package',
    files: { 'tasks.mts': `import 'view/index.mjs';`, 'node_modules/view/index.mjs': `import 'peer';` },
    says: /Cannot find package 'peer'/,
  },
  {
    what: 'a class whose tsconfig.json lacks its base',
    files: { 'tsconfig.json': { extends: '@acme/config' }, 'tasks.ts': 'export class Invoice { total!: number; }' },
    says: /tsconfig\.json cannot be read/,
  },
  { what: 'a syntax error', files: { 'tasks.ts': '\nexport const = 1;' }, says: /tasks\.ts:2: SyntaxError/ },
  { what: 'no client of Prisma', files: prisma, says: /add prisma generate/ },
  {
    what: "the placeholder of Prisma's client",
    files: { ...prisma, [generated]: `exports.PrismaClient = () => { throw 'did not initialize yet'; };` },
    says: /add prisma generate/,
  },
  {
    what: 'a patch that npm has ignored',
    files: {
      'tasks.ts': '',
      'package-lock.json': lockOf({ patched: {} }),
      'node_modules/.package-lock.json': lockOf({}),
    },
    says: /node_modules\/odd lacks its patch/,
  },
])('the build of a worker image fails with an explanation for $what', ({ files, tasks, says }) => {
  const { status, stderr } = prepare(files, tasks);
  expect(stderr).toMatch(says);
  expect(status).toBe(1);
});
