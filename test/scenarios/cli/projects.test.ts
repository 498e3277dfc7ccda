import { mkdirSync, readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { startCli } from './bundled-cli.ts';
import { shapes, writeProject, type Files } from './project-shapes.ts';

function project(files: Files) {
  const folder = writeProject({ ...files, '.tmp/kept': '' });
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const cli = (argv: readonly string[], spec: object = { task: 'probe' }, tmp = '.tmp') => {
    const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'probe' }, spec };
    const env = { ...process.env, TMPDIR: join(folder, tmp) };
    return startCli([...argv, '-', '-t', '.'], { cwd: folder, env, stdin: JSON.stringify(workflow) }).ended;
  };
  const result = async (spec?: object, tmp?: string): Promise<unknown> => {
    const { code, out, err } = await cli(['run', '-q'], spec, tmp);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    return JSON.parse(out);
  };
  return { folder, cli, result };
}

describe('`arpeggio run`', () => {
  test.each(shapes)('loads and runs the tasks of this kind of project: $name', async ({ files, result }) => {
    expect(await project(files).result()).toEqual(result);
  });
});

const compiled = {
  'tasks.ts': `import { current, task } from 'arpeggio';
    import { Size } from './size';
    export const size = Size.Small;
    const scale = (size: number, factor: number) => [current().request.task, size * factor];
    export const thread = task({}, scale);
    export const own = task({ ownProcess: true }, scale);
    export const inline = task({ inline: true }, scale);
    export const probe = () => size;`,
  'size.ts': 'export enum Size { Small = 21 }',
};

test('compiled TypeScript tasks get keyword arguments and their context in a worker thread, in a child process and in the main thread', async () => {
  const names = ['thread', 'own', 'inline'];
  const group = names.map((task) => ({ task, kwargs: { factor: 2, size: 4 } }));
  expect(await project(compiled).result({ group })).toEqual(names.map((name) => [name, 8]));
});

test('`arpeggio check` does not advise a CommonJS project to set "type": "module"', async () => {
  const files = {
    'package.json': {},
    'tasks.ts': `export { probe } from './old';`,
    'old.js': 'exports.probe = () => 1;',
  };
  const { code, err } = await project(files).cli(['check']);
  expect(err).not.toContain('"type": "module"');
  expect(code).toBe(0);
});

test('`arpeggio check` finds the tasks of a project that must be compiled first', async () => {
  const { out, err } = await project(compiled).cli(['check'], { group: [{ task: 'own' }, { task: 'prob' }] });
  expect(out + err).toMatch(/group\[1\].*probe/s);
  expect(out + err).not.toContain('group[0]');
});

test.each(['commonjs', ...inFullRun('module')])(
  'the traceback of a compiled task names the line in the original source, in a %s package',
  async (type) => {
    const { cli } = project({
      'package.json': { type },
      'tasks.ts': `export { probe } from 'packed';`,
      'node_modules/packed/index.ts': `enum A { B }\ninterface C {\n}\nexport function probe() {\n  throw new Error('no' + A.B);\n}`,
    });
    expect((await cli(['run'])).err).toContain('node_modules/packed/index.ts:5:');
  },
);

test('the cache of compiled task modules follows changes of the source, drops old entries, and is not needed to run tasks', async () => {
  const { folder, result } = project(compiled);
  const cache = join(folder, '.tmp', `arpeggio-compiled-${process.getuid?.()}`);
  mkdirSync(cache);
  writeFileSync(join(cache, 'old'), '');
  utimesSync(join(cache, 'old'), 0, 0);
  expect(await result()).toBe(21);
  const written = () => readdirSync(cache).map((name) => statSync(join(cache, name)).mtimeMs);
  const before = written();
  expect(before).toHaveLength(2);
  writeFileSync(join(folder, 'size.ts'), 'export enum Size { Small = 22 }');
  expect(await result()).toBe(22);
  expect(written().filter((time) => before.includes(time))).toHaveLength(1);
  expect(await result(undefined, '.tmp/kept')).toBe(22);
});

describe('when a project cannot be loaded', () => {
  const decorated = 'const mark = () => undefined;\n@mark class A {}\nthrow new Error("cannot inject");';
  test.each<{ name: string; files: Files; said: RegExp }>([
    {
      name: 'a missing package',
      files: {
        'tasks.ts': `import './images';`,
        'images.ts': `import 'sharp';`,
        'node_modules/sharp.tsx/index.js': '',
      },
      said: /Cannot find module 'sharp' imported from \S+images\.ts; install the package/,
    },
    {
      name: 'a missing base of tsconfig.json',
      files: { 'tsconfig.json': { extends: '@tsconfig/node24' }, 'tasks.ts': 'enum A {}' },
      said: /tsconfig\.json cannot be read: .*@tsconfig\/node24.*move their package to "dependencies"/,
    },
    {
      name: 'missing decorator metadata',
      files: {
        'tsconfig.json': { compilerOptions: { experimentalDecorators: true, emitDecoratorMetadata: true } },
        'tasks.ts': decorated,
      },
      said: /tasks\.ts:3: Error: cannot inject\n.*without the decorator metadata.*build the project with tsc/,
    },
    ...inFullRun(
      {
        name: 'a top-level await below CommonJS',
        files: { 'tasks.ts': `import './db';`, 'db.ts': 'export const db = await 1;' },
        said: /tasks\.ts:1: .*set "type": "module" in package\.json/s,
      },
      {
        name: 'a type that is exported again without `type`',
        files: { 'tasks.mts': `export { A } from './a.mjs';`, 'a.mts': 'export interface A {}' },
        said: /tasks\.mts:1: SyntaxError: .*write `import type` or `export type`/,
      },
    ),
  ])('`arpeggio run` exits with 2 and prints the file at fault and a remedy: $name', async ({ files, said }) => {
    const { code, err } = await project(files).cli(['run']);
    expect(err).toMatch(said);
    expect(code).toBe(2);
  });
});
