import { describe, expect, test } from 'vitest';
import { methodWarningsOf } from '#worker/tasks/load-tasks.ts';
import { DuplicateTask, registryOf, type Registry } from '#worker/tasks/registry.ts';
import { task } from '#worker/tasks/task.ts';

const add = (x: number, y: number): number => x + y;

function registryFor(...modules: readonly object[]): Registry {
  return registryOf(modules.map((exports, index) => ({ name: `m${index}`, exports })));
}

function called(registry: Registry, name: string, ...args: readonly unknown[]): unknown {
  const { call, holder } = registry.get(name)!;
  return Reflect.apply(call, holder, args);
}

describe('the tasks of a worker', () => {
  test('are the functions that its modules export, by name', () => {
    class NotATask {
      readonly limit = 3;
    }
    const named = task({ name: 'math.twice', bind: true, inline: true }, (_context: unknown, x: number) => 2 * x);
    const registry = registryFor({ add, named, NotATask, limit: 3 });
    expect([...registry.values()].map(({ info }) => info)).toMatchObject([
      { name: 'add', inline: false, arity: 2, trackStarted: undefined },
      { name: 'math.twice', inline: true, arity: 1, trackStarted: undefined },
    ]);
  });

  test('may include the same function exported twice, but not two different functions under one name', () => {
    expect(registryFor({ add }, { add }).size).toBe(1);
    expect(() => registryFor({ add }, { add: () => 0 })).toThrow(DuplicateTask);
  });
});

describe('one function may be registered under several task names', () => {
  test('each with options of its own', () => {
    const resize = (path: string): string => `small ${path}`;
    const registry = registryFor(
      { resize },
      { now: task({ name: 'images.resize', inline: true }, resize), before: task({}, resize) },
    );
    expect([...registry.values()].map(({ info: { name, inline } }) => [name, inline])).toEqual([
      ['images.resize', true],
      ['before', false],
      ['resize', false],
    ]);
    expect(called(registry, 'images.resize', 'a')).toBe('small a');
  });

  test('also if the plain function is exported too', () => {
    const resize = (path: string): string => `small ${path}`;
    task({ name: 'images.resize' }, resize);
    task({ name: 'images.scale' }, resize);
    expect([...registryFor({ resize }).keys()]).toEqual(['images.resize', 'images.scale', 'resize']);
    // By its bare name it gives way to one that has no other.
    expect(called(registryFor({ resize }, { resize: () => 'other' }), 'resize')).toBe('other');
  });

  test('because `task()` returns a new function with the same behaviour and properties', () => {
    function twice(x: number): number {
      return 2 * x;
    }
    twice.unit = 'm';
    const named = task({ name: 'twice' }, twice);
    expect([named(2), named.unit, named.length, named.name]).toEqual([4, 'm', 1, 'twice']);
  });
});

describe('a task module with a single default export', () => {
  const whole = {
    add,
    total(list: readonly number[]): number {
      return list.reduce((sum, each) => this.add(sum, each), 0);
    },
  };

  test.each([
    { why: 'module.exports = { … } in CommonJS', exports: { default: whole, 'module.exports': whole } },
    {
      why: 'CommonJS whose export names Node detected',
      exports: { default: whole, 'module.exports': whole, ...whole },
    },
    { why: 'export default { … }', exports: { default: whole } },
    { why: 'the same, made CommonJS by TypeScript', exports: { default: { __esModule: true, default: whole } } },
  ])('provides the functions inside that export as tasks: $why', ({ exports }) => {
    const registry = registryFor(exports);
    expect([...registry.keys()].sort()).toEqual(['add', 'total']);
    expect(called(registry, 'total', [1, 2, 3])).toBe(6);
  });

  test("provides a task under the function's own name if that export is a function", () => {
    expect([...registryFor({ default: add, 'module.exports': add }).keys()]).toEqual(['add', 'default']);
    expect([
      ...registryFor({
        default: (
          () => () =>
            1
        )(),
      }).keys(),
    ]).toEqual(['default']);
  });

  test('gets a warning that it has no tasks if its functions are methods of a class', () => {
    class Tasks {
      static add = add;
      twice = (x: number): number => 2 * x;
      half(x: number): number {
        return x / 2;
      }
    }
    const said = (exports: object): readonly string[] => methodWarningsOf({ name: 'tasks', exports });
    expect(said({ default: Tasks, 'module.exports': Tasks })).toEqual([
      'module tasks exports no task: add is a method of the class Tasks; export it as a function of its own: export const add = (...args) => Tasks.add(...args)',
    ]);
    expect(said({ math: { add } })).toEqual([expect.stringContaining('add is a method of math;')]);
    expect(said({ math: { add }, add })).toEqual([]);
    expect(said({ Boom: class Boom extends Error {}, limit: 3 })).toEqual([]);
  });

  test('gives precedence to its named exports', () => {
    expect(called(registryFor({ default: { add: () => 0 } }, { add }), 'add', 1, 2)).toBe(3);
  });
});
