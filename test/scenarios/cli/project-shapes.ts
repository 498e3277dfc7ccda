// Projects whose task `probe` returns `result`. Unless `onlyHere` says why not, tsx 4.23 gives the same result.
import { mkdirSync, mkdtempSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

/** A text that begins with `->` is the target of a link. */
export type Files = Readonly<Record<string, string | object>>;

export function writeProject(files: Files): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'arpeggio-project-')));
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof content === 'string' && content.startsWith('->')) symlinkSync(join(folder, content.slice(2)), path);
    else writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  }
  return folder;
}

interface Shape {
  readonly name: string;
  readonly files: Files;
  readonly result: unknown;
  readonly onlyHere?: string;
}

const esm = { 'package.json': { type: 'module' } };
const tsconfig = (compilerOptions: object) => ({ 'tsconfig.json': { compilerOptions } });

const imports = {
  'tsconfig.json': '{ "extends": "./config/base.json", /* a comment */ }',
  'config/base.json': { compilerOptions: { baseUrl: '..', paths: { '@/*': ['missing/*', 'lib/*'] } } },
  'tasks.ts': `
    import { a, Shape } from './lib/a';
    import { b } from './lib/b.js';
    import { c, Size } from './lib/folder';
    import { d } from '@/d.service';
    import { e } from 'lib/e';
    import { m } from './lib/m.mjs';
    import data, { answer } from './data.json';
    import { Declared } from './declared';
    import { OnlyTypes } from 'only-types';
    import deep from 'plain/deep';
    import { mapped } from '#lib/mapped';
    namespace Space { export const n = 7; }
    const enum Constant { Eight = 8 }
    class Box { constructor(private readonly held: number) {} get = () => this.held; }
    export const probe = (_shape?: Shape | Declared | OnlyTypes) =>
      [a, b, c, d, e, Size.Six, Space.n, Constant.Eight, new Box(9).get(), data.answer, answer, m, deep, mapped];`,
  'lib/a.ts': 'export const a = 1; export interface Shape {}',
  'lib/b.ts': 'export const b = 2;',
  'lib/folder/index.ts': `export * from './c'; export enum Size { Six = 6 }`,
  'lib/folder/c.ts': `import { a } from '..'; export const c = a + 2;`,
  'lib/index.ts': `export { a } from './a';`,
  'lib/d.service.ts': 'export const d = 4;',
  'lib/e.ts': 'export const e = 5;',
  'lib/m.mts': 'export const m: number = 11;',
  'lib/mapped.ts': 'export const mapped: number = 13;',
  'data.json': { answer: 10, 'not a name': 0 },
  'declared.d.ts': 'export interface Declared {}',
  'node_modules/plain/package.json': { name: 'plain' },
  'node_modules/plain/deep.js': 'module.exports = 12;',
};
const imported = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 10, 11, 12, 13];
const subpaths = { '#lib/*': './lib/*.js' };

/** `shared` is CommonJS and `modern` an ES module. Both count how often `once.ts` runs. */
function workspace(type: string, at: (name: string) => string): Files {
  const shared = at('shared');
  const modern = at('modern');
  return {
    'package.json': { type },
    'tasks.ts': `
      import { Color, runs } from '@app/shared';
      import label from '@app/modern/label';
      export const probe = () => [Color.Red, label, runs()];`,
    'node_modules/@app/shared': `->${shared}`,
    'node_modules/@app/modern': `->${modern}`,
    [`${shared}/package.json`]: { name: '@app/shared', main: 'src/index.ts' },
    [`${shared}/src/index.ts`]: `export * from './once'; export enum Color { Red = 'red' }`,
    [`${shared}/src/once.ts`]: `globalThis.count = (globalThis.count ?? 0) + 1; export const runs = (): number => globalThis.count;`,
    [`${modern}/package.json`]: { name: '@app/modern', type: 'module', exports: { './*': './src/*.ts' } },
    [`${modern}/src/label.ts`]: `import { runs } from '@app/shared'; export default ('ran ' + runs()) as string;`,
  };
}

const invoice = `class Model { constructor(values: object) { Object.assign(this, values); } }
  class Invoice extends Model { total!: number; }
  const total = () => new Invoice({ total: 42 }).total ?? 'undefined';`;

export const shapes: readonly Shape[] = [
  ...[
    { options: { target: 'es2020' }, result: 42 },
    { options: { target: 'es2020', useDefineForClassFields: true }, result: 'undefined' },
  ].map(({ options, result }) => ({
    name: `class fields with ${JSON.stringify(options)}, in a project that Node loads by itself`,
    files: { ...esm, ...tsconfig(options), 'tasks.ts': `${invoice} export const probe = total;` },
    result,
  })),
  {
    name: 'assigned class fields in each format, beside a top-level await and an unused import',
    files: {
      ...tsconfig({ useDefineForClassFields: false }),
      'tasks.ts': `import { awaited } from './awaited.ts'; import { old } from './old.cts';
        export const probe = async () => [awaited, old(), (await import('./late.ts')).late(), globalThis.effect];`,
      'awaited.ts': `import { unused } from './effect.ts'; ${invoice} export const awaited = await total();`,
      'effect.ts': 'export const unused = (globalThis.effect = 1);',
      'old.cts': `${invoice} exports.old = total;`,
      'late.ts': `${invoice} export const late = total;`,
    },
    result: [42, 42, 42, 1],
    onlyHere: 'Node loads this project by itself, and keeps its format and its imports',
  },
  {
    name: 'CommonJS that a task imports after `module.register`',
    files: {
      ...esm,
      // Node deprecates the task's own call, and its warning would race with the end of the run.
      'tasks.ts': `import { register } from 'node:module'; process.noDeprecation = true;
        register('./hook.js', import.meta.url);
        export const probe = async () => (await import('./old.cjs')).seven;`,
      'hook.js': 'export const load = (url, context, next) => next(url, context);',
      'old.cjs': `exports.seven = require('./three.cjs') + 4;`,
      'three.cjs': 'module.exports = 3;',
    },
    result: 7,
  },
  {
    name: 'imports and syntax of TypeScript in an ES package',
    files: { ...imports, 'package.json': { type: 'module', imports: subpaths } },
    result: imported,
  },
  {
    name: 'imports and syntax of TypeScript in a CommonJS package',
    files: { ...imports, 'package.json': { imports: subpaths } },
    result: imported,
  },
  {
    name: 'a type imported without `type`, and no other obstacle',
    files: {
      ...esm,
      'tasks.ts': `import { runs, User } from './user.ts';\nexport const probe = (_user?: User) => runs;`,
      'user.ts': 'export interface User {}\nexport const runs = (globalThis.runs = (globalThis.runs ?? 0) + 1);',
    },
    result: 1,
  },
  {
    name: '`require` and `__dirname` beside `import`',
    files: {
      'tasks.ts': `import { basename } from 'node:path';
        export const probe = () => [require('./one').one, basename(__filename), typeof __dirname];`,
      'one.ts': 'export const one: number = 1;',
    },
    result: [1, 'tasks.ts', 'string'],
  },
  {
    name: 'CommonJS packages with computed and default exports, `export =`, and a cycle',
    files: {
      'package.json': { type: 'commonjs' },
      'tasks.ts': `import { computed } from 'dynamic'; import made from 'made';
        import old = require('./old'); import { even } from './even'; import { script } from './script';
        export const probe = async () => [computed, made, old(), even(4), script, (await import('./odd')).odd(4)];`,
      'old.ts': 'export = () => 3;',
      'script.js': 'export const script = typeof __dirname;',
      'even.ts': `import { odd } from './odd'; export const even = (n: number): boolean => n === 0 || odd(n - 1);`,
      'odd.ts': `import { even } from './even'; export const odd = (n: number): boolean => n > 0 && even(n - 1);`,
      'node_modules/dynamic/index.js': `for (const name of ['computed']) exports[name] = 1;`,
      'node_modules/made/index.js': 'exports.__esModule = true; exports.default = 2;',
    },
    result: [1, 2, 3, true, 'string', false],
  },
  {
    name: 'experimental decorators, with fields that are assigned',
    files: {
      ...tsconfig({ experimentalDecorators: true, target: 'ES2020' }),
      'tasks.ts': `const seen: unknown[] = [];
        const note = (_target: object, key?: string, at?: unknown) => void seen.push(typeof at === 'number' ? at : (key ?? 'class'));
        @note class Service { @note field: string; @note method(@note _first: number) {} }
        export const probe = () => [seen, Object.keys(new Service())];`,
    },
    result: [['field', 0, 'method', 'class'], []],
  },
  {
    name: 'standard decorators, `accessor`, `using` and a top-level await',
    files: {
      ...esm,
      ...tsconfig({ target: 'ES2022' }),
      'tasks.ts': `const seen: string[] = [await Promise.resolve('awaited')];
        const note = (_value: unknown, { kind }: DecoratorContext) => void seen.push(kind);
        @note export class Service { @note accessor size = 1; @note method() {} }
        { using _open = { [Symbol.dispose]: () => void seen.push('disposed') }; }
        export const probe = () => [seen, new Service().size];`,
    },
    result: [['awaited', 'accessor', 'method', 'class', 'disposed'], 1],
  },
  {
    name: 'JSX with the automatic runtime',
    files: {
      ...tsconfig({ jsx: 'react-jsx', jsxImportSource: 'view' }),
      'tasks.ts': `export { probe } from './mail';`,
      'mail.tsx': 'export const probe = () => <b title={"x" as string}>hi</b>;',
      'node_modules/view/jsx-runtime.js': 'exports.jsx = (tag, props) => [tag, props];',
    },
    result: ['b', { title: 'x', children: 'hi' }],
  },
  {
    name: 'JSX with a factory',
    files: {
      ...esm,
      ...tsconfig({ jsx: 'react', jsxFactory: 'h' }),
      'tasks.tsx': `import { h } from './h'; export const probe = () => <b>hi</b>;`,
      'h.jsx': 'export const h = (tag, _props, child) => [tag, child];',
    },
    result: ['b', 'hi'],
  },
  {
    name: 'packages of an npm workspace, from an ES package',
    files: workspace('module', (name) => `packages/${name}`),
    result: ['red', 'ran 1', 1],
    onlyHere: 'tsx does not find the names behind `export *` of a CommonJS package',
  },
  {
    name: 'packages that pnpm has copied below node_modules, from a CommonJS package',
    files: workspace('commonjs', (name) => `node_modules/.pnpm/${name}/node_modules/@app/${name}`),
    result: ['red', 'ran 1', 1],
  },
  {
    name: 'modules that a task imports later, in a project that Node loads by itself',
    files: {
      'tasks.ts': `import { runs } from './once.ts';
        export const probe = async () => [runs, (await import('./late')).late, (await import('./typed.ts')).typed];`,
      'once.ts': 'export interface Row {}\nexport const runs = (globalThis.runs = (globalThis.runs ?? 0) + 1);',
      'late.ts': `import { runs } from './once'; enum E { A = 5 } export const late = E.A + runs;`,
      'typed.ts': `import { Row } from './once.ts';\n/** Not a Row. */\nexport const typed: Row = 'Row';`,
    },
    result: [1, 6, 'Row'],
  },
  {
    name: 'an ES module that a task imports later, and that imports one with a top-level await',
    files: {
      'tasks.ts': `export const probe = async () => (await import('./report.ts')).url;`,
      'report.ts': "import { host } from './db.ts'; export const url = `https://${host}`;",
      'db.ts': `export const host = await Promise.resolve('db');`,
    },
    result: 'https://db',
    onlyHere: 'Node loads this project by itself',
  },
  {
    name: 'a task module beside a page and a build script that are named like one',
    files: { 'tasks.ts': 'export const probe = () => 1;', 'pages/tasks.tsx': 'throw 1;', 'gulp-tasks.cjs': 'throw 2;' },
    result: 1,
    onlyHere: 'tsx does not search for task modules',
  },
  {
    name: 'CommonJS that requires TypeScript',
    files: {
      'tasks.cts': `const { E } = require('./e'); exports.probe = (): number => E.A;`,
      'e.ts': 'export enum E { A = 1 }',
    },
    result: 1,
  },
  {
    name: 'a project that Node loads by itself keeps its unused imports and its format',
    files: {
      ...tsconfig({ paths: { made: ['./other.ts'] } }),
      'tasks.ts': `import { unused } from './effect.ts'; import made from 'made';
        // There is no __dirname here.
        export const probe = () => [globalThis.effect, made.default, typeof module];`,
      'effect.ts': 'export const unused = (globalThis.effect = 1);',
      'other.ts': 'export default 0;',
      'node_modules/made/index.js': 'exports.__esModule = true; exports.default = 2;',
    },
    result: [1, 2, 'undefined'],
    onlyHere: 'Node loads this project by itself',
  },
  {
    name: 'aliases in the output of tsc, beside sources, mocks and packages',
    files: {
      ...tsconfig({ outDir: 'dist', paths: { '@/*': ['./src/*'] } }),
      'dist/tasks.js': `const { from } = require('@/from'); exports.probe = () => from;`,
      'dist/from.js': `exports.from = 'dist';`,
      'src/from.ts': `export const from = 'src';`,
      'src/tasks.test.ts': 'throw 1;',
      'src/__mocks__/tasks.js': 'throw 2;',
      'node_modules/other/tasks.js': 'throw 3;',
    },
    result: 'dist',
    onlyHere: 'tsx takes the source',
  },
  {
    name: 'a task module beside its compiled form',
    files: { 'tasks.ts': `export const probe = () => 'source';`, 'dist/tasks.js': 'throw 1;' },
    result: 'source',
  },
];
