/* oxlint-disable typescript/unbound-method, typescript/no-unsafe-return -- functions as users write them */
import { transformSync } from 'esbuild';
import { API, ScriptTarget } from 'typescript/sync';
import { describe, expect, test } from 'vitest';
import { maxArgumentsOf, parametersOf } from '#worker/tasks/values/parameters.ts';
import type { TaskOptions } from '#worker/tasks/task-options.ts';
import { bindArguments, refuseSurplus } from '#worker/tasks/values/bind-arguments.ts';
import type { TaskFunction } from '#worker/tasks/task.ts';

/** What a task gets that is called with these arguments and named ones. */
function got(call: TaskFunction, args: readonly unknown[], named: Readonly<Record<string, unknown>>): unknown[] {
  return [...bindArguments(args, named, parametersOf(call, {}))];
}

/** Evaluates the source of a function, so that the test runner's compiler does not change it. */
const written = (source: string): TaskFunction => eval(`(${source})`) as TaskFunction;

const add = (x: number, y: number): number => x + y;

describe("a worker binds Celery keyword arguments to the JavaScript function's parameters of the same names", () => {
  const methods = {
    async scale(image: string, by = 2) {
      return Promise.resolve([image, by]);
    },
    'images.crop'(image: string, /* of (pixels, rather) */ width: number) {
      return [image, width];
    },
    *each(list: number[]) {
      yield* list;
    },
  };
  test.each<{ call: TaskFunction; args?: unknown[]; named: Record<string, unknown>; expected: unknown[] }>([
    { call: add, named: { y: 2, x: 1 }, expected: [1, 2] },
    { call: add, args: [1], named: { y: 2 }, expected: [1, 2] },
    { call: add, named: { y: 2 }, expected: [undefined, 2] },
    { call: (x: number) => x, named: { x: 1 }, expected: [1] },
    // oxfmt-ignore
    { call: eval('async x => x') as TaskFunction, named: { x: 1 }, expected: [1] },
    { call: eval('x => (y => x)') as TaskFunction, named: { x: 1 }, expected: [1] },
    { call: methods.scale, named: { by: 3, image: 'a' }, expected: ['a', 3] },
    { call: methods['images.crop'], named: { width: 3, image: 'a' }, expected: ['a', 3] },
    { call: methods.each, named: { list: [1] }, expected: [[1]] },
    {
      call: (text = 'a, b) {', [first] = [1, 2], end = ((a: number) => a)(1)) => [text, first, end],
      named: { end: 1 },
      expected: [undefined, undefined, 1],
    },
    { call: (first: number, ...others: number[]) => [first, others], named: { first: 1 }, expected: [1] },
  ])('when $call is called with $named', ({ call, args = [], named, expected }) => {
    expect(got(call, args, named)).toEqual(expected);
  });
});

describe('Celery keyword arguments that match no parameter of a JavaScript task are passed as one options object', () => {
  const named = { epochs: 5 };
  test.each<{
    why: string;
    call: TaskFunction;
    args?: unknown[];
    named?: Record<string, unknown>;
    expected: unknown[];
  }>([
    {
      why: 'to a destructured parameter',
      call: (data: number[], { epochs = 300 } = {}) => [data, epochs],
      args: [[1]],
      expected: [[1], named],
    },
    {
      why: 'to a destructured parameter that is the only one',
      call: ({ epochs }: typeof named) => epochs,
      expected: [named],
    },
    {
      why: 'while the other arguments are bound by name',
      call: (data: number[], { epochs = 300 } = {}) => [data, epochs],
      named: { data: [1], epochs: 5 },
      expected: [[1], named],
    },
    {
      why: 'to the first of two options parameters',
      call: ({ epochs }: typeof named, { lr } = { lr: 1 }) => [epochs, lr],
      expected: [named],
    },
    {
      why: 'to the last parameter, whichever earlier ones are omitted',
      call: (data: number[], seed = 1, { epochs = 300 } = {}) => [data, seed, epochs],
      args: [[1]],
      expected: [[1], undefined, named],
    },
    {
      why: 'to a remaining plain parameter',
      call: (data: number[], options: object) => [data, options],
      args: [[1]],
      expected: [[1], named],
    },
    {
      why: 'to a plain parameter before optional ones',
      call: (options: object, log = console) => [options, log],
      expected: [named],
    },
    { why: 'to a rest parameter', call: (...args: unknown[]) => args, args: [1, 2], expected: [1, 2, named] },
    { why: 'to a pattern with a rest element', call: written('({ lr, ...others }) => others'), expected: [named] },
    { why: 'to a pattern with a computed key', call: written('({ [key]: value }) => value'), expected: [named] },
    { why: 'to a minified pattern', call: written('({"epochs":e=1,lr:{a:t}={}})=>e'), expected: [named] },
    { why: 'to a parameter from which the function reads one', call: written('e=>e?.epochs'), expected: [named] },
    { why: 'to a parameter that the body destructures', call: written('e=>{let{lr:t}=e}'), expected: [named] },
    { why: 'to a parameter that a schema validates', call: written('(raw) => Job.parse(raw)'), expected: [named] },
  ])('$why', ({ call, args = [], named: given = named, expected }) => {
    expect(got(call, args, given)).toEqual(expected);
  });
});

describe("Celery keyword arguments that cannot be bound to a JavaScript task's parameters throw a TypeError", () => {
  test.each<{ call: TaskFunction; args?: unknown[]; named: Record<string, unknown>; why: string }>([
    { call: add, named: { x: 1, z: 2 }, why: 'no parameter is called z; the parameters are x, y' },
    { call: add, named: { a: 1, b: 2 }, why: 'no parameter is called a or b; the parameters are x, y' },
    { call: add, args: [1], named: { x: 3 }, why: 'the argument x is given twice: by position and by name' },
    { call: (x: number, times = 2) => x * times, args: [1], named: { by: 3 }, why: 'no parameter is called by' },
    { call: add, args: [1, 2], named: { dryRun: true }, why: 'no parameter is called dryRun; the parameters are x, y' },
    { call: () => 1, named: { dryRun: true }, why: 'no parameter is called dryRun; the task has no named parameters' },
    ...[
      '(folder, { force = false } = {}) => force',
      '(folder, force) => remove(folder, force)',
      '(folder, limit = null) => limit.toFixed()',
      '(folder, days) => remove(folder, parseInt(days, 10) || 0)',
      '(folder, size) => remove(folder, Number.parseFloat(size) || 0)',
      '(folder, since) => remove(folder, Date.parse(since) || 0)',
      '(folder, filter) => remove(folder, filter && JSON.parse(filter))',
      '(folder, ...others) => others.length',
      '(...args) => wipe(...args)',
      '(...args     ) => wipe(...args)',
      'function (...args) { return wipe.apply(this, args); }',
      'function (_x) { return wipe.apply(this, arguments); }',
      '((folder, dryRun) => folder).bind(undefined)',
      '(e,t=!1)=>e',
    ].map((source) => ({ call: written(source), args: ['/data'], named: { dryRun: true }, why: 'is called dryRun;' })),
    {
      call: written('(folder, { force, depth }) => force'),
      named: { folder: '/data', force: true, dryRun: true },
      why: 'no parameter is called dryRun; the parameters are folder, force, depth',
    },
    { call: written('(name) => `Hi ${name}`'), named: { nmae: 'x' }, why: 'no parameter is called nmae' },
    { call: written('(url, options) => url'), args: ['a', {}], named: { method: 'PUT' }, why: 'is called method' },
    { call: written('(id, options = {}) => id'), args: [1], named: { id: 2 }, why: 'the argument id is given twice' },
  ])('when $call is called with $args and $named', ({ call, args = [], named, why }) => {
    expect(() => got(call, args, named)).toThrow(TypeError);
    expect(() => got(call, args, named)).toThrow(why);
  });
});

test("`task({ parameters })` supplies the parameter names when they cannot be read from the function's source", () => {
  const wrapped = (...args: number[]) => args;
  const parameters = parametersOf(wrapped, { parameters: ['x', 'y'], bind: true });
  expect(bindArguments(['context'], { y: 2, x: 1 }, parameters)).toEqual(['context', 1, 2]);
  expect(() => bindArguments(['context'], { z: 2 }, parameters)).toThrow(
    'no parameter is called z; the parameters are x, y',
  );
  const open = parametersOf(wrapped, { parameters: ['x', '...options'] });
  expect(bindArguments([], { x: 1, lr: 2 }, open)).toEqual([1, { lr: 2 }]);
});

function compileWithTsc(source: string): string {
  using tsc = new API();
  return tsc.transpileModule(source, { compilerOptions: { target: ScriptTarget.ES2016 } }).outputText;
}

describe.each([
  { compiler: 'tsc', compile: compileWithTsc },
  { compiler: 'esbuild', compile: (source: string) => transformSync(source, { target: 'es2016' }).code },
])('an async task that $compiler has compiled for ES2016 keeps its keyword arguments', ({ compile }) => {
  test.each([
    'async function download(url, { method = "GET" } = {}) { await url; }',
    'const download = async (url, { method = "GET" } = {}) => { await url; };',
  ])('%s', (source) => {
    const download = written(`() => { ${compile(source)}; return download; }`)() as TaskFunction;
    expect(got(download, [], { url: 'a', method: 'PUT' })).toEqual(['a', { method: 'PUT' }]);
    expect(() => got(download, ['a'], { verb: 'PUT' })).toThrow('no parameter is called verb');
  });
});

test.for<readonly [string, number, TaskOptions?]>([
  ['() => 1', 0],
  ['(a, b = 1, { c } = {}) => a', 3],
  ['(context, a) => a', 1, { bind: true }],
  ['(a, ...others) => a', Infinity],
  ['function (a) { return arguments[1]; }', Infinity],
  ['function (a) { return Math.max(...arguments); }', Infinity],
  ['function (a) { return `${a} and ${arguments[1]}`; }', Infinity],
  ['(a) => { /* checks its arguments */ throw new Error("bad arguments" + `: ${a} has no arguments`); }', 1],
  ['(call) => call.function.arguments', 1],
  ['({ name, arguments: text }) => ({ arguments: text })', 1],
  ['((a, b = 1) => a).bind(null)', Infinity],
  ['(...args) => args', 2, { parameters: ['a', 'b'], bind: true }],
  ['(a, ...others) => a', Infinity, { parameters: ['a'] }],
])('the task function %s can see %d positional arguments', ([text, expected, options = {}]) => {
  expect(maxArgumentsOf(written(text), options)).toBe(expected);
});

test('a TypeScript task without parameters may ignore a previous result, but no argument after it', () => {
  expect(() => refuseSurplus('ping', ['result'], 0)).not.toThrow();
  expect(() => refuseSurplus('ping', ['result', 'own'], 0)).toThrow(
    'ping takes 0 positional arguments but 2 were given',
  );
});
