import { task, type TaskContext } from 'arpeggio';
import { chain, chord, Client, group, map } from 'arpeggio/client';
import type { AsyncResult, Canvas, FailedRequest, TaskException } from 'arpeggio/client';
import { runWorkflow } from 'arpeggio/testing';
import { expect, expectTypeOf, test } from 'vitest';

// The type check of `npm run check` judges this file. It fails for each `@ts-expect-error` whose line compiles.

type Json = string | number | null | Json[] | { [key: string]: Json };

const tasks = {
  add: (x: number, y: number) => x + y,
  sum: (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0),
  most: (...numbers: number[]) => Math.max(...numbers),
  show: (value: number, unit = 'm') => Promise.resolve(`${value} ${unit}`),
  split: (text: string) => text.split(' '),
  sizes: (texts: string[]) => texts.map(({ length }) => length),
  size: (text: string) => text.length,
  pair: ([count, text]: [number, string]) => text.repeat(count),
  nothing: (): void => undefined,
  tree: (): Json => [],
  mixed: () => ({ at: new Date(0), tags: new Set(['a']), sizes: new Map([['a', 1]]), bytes: Buffer.from('a') }),
  bound: task({ bind: true, name: 'own.name' }, ({ request }: TaskContext, x: number) => `${request.task} ${x}`),
  told: (_request: FailedRequest, exc: TaskException, _traceback: string | null, to: string) => to + exc.exc_type,
  batched: task({ batchSize: 8 }, (texts: readonly string[], unit = 1) =>
    texts.map((text) => (text === '' ? new RangeError('empty') : text.length * unit)),
  ),
  notATask: 5,
};
const app = new Client();
const { add, sum, most, show, split, size, sizes, pair, nothing, tree, mixed, bound, told } = app.tasks(tasks);

/** Runs the canvas. `expected` must have the type that the canvas promises. */
async function gives<Output>(canvas: Canvas<[], Output>, expected: NoInfer<Output>): Promise<void> {
  expect((await runWorkflow(canvas, { tasks })).result).toEqual(expected);
}

const outputOf = <Output>(_canvas: Canvas<[], Output>): Output => undefined as Output;

test('in the TypeScript SDK, a task with `batchSize` takes one item and gives one result, also in a `map` with `batch`', async () => {
  const { batched } = app.tasks(tasks);
  expectTypeOf(outputOf(batched.s('a', 2))).toEqualTypeOf<number>();
  await gives(chain(batched.s('abc', 2), add.s(1)), 7);
  await gives(map(batched.s(), ['a', 'bc']), [1, 2]);
  expectTypeOf(outputOf(map(batched.s(), ['a'], { batch: 2 }))).toEqualTypeOf<number[]>();
  await gives(chain(split.s('a bc d'), map(batched.s(), { batch: 2 })), [1, 2, 1]);
  await gives(batched.map(['a', 'bc']), [1, 2]);
  // @ts-expect-error -- a caller sends one item
  batched.si(['a']);
});

test('in the TypeScript SDK, a `map` with `batch` has the result type of single items, and `maxFailures` makes each result nullable', async () => {
  await gives(chain(split.s('a bc d'), map(sizes.s(), { batch: 2, maxParallel: 1 }), sum.s()), 4);
  const bounded = map(sizes.s(), ['a'], { batch: 2, maxFailures: '50%' });
  expectTypeOf(outputOf(chain(add.s(1, 1), bounded))).toEqualTypeOf<(number | null)[]>();
  expectTypeOf(outputOf(group([add.s(1, 1), show.s(1)], { maxFailures: 1 }))).toEqualTypeOf<
    [number | null, string | null]
  >();
  // @ts-expect-error the list may have null
  chord([add.s(1, 1)], sum.s(), { maxFailures: 1 });
  // @ts-expect-error the task takes no list
  map(size.s(), ['a'], { batch: 2 });
});

test('in the TypeScript SDK, a canvas whose steps have matching types compiles, and returns a value of its declared type', async () => {
  await gives(chain(add.s(1, 2), add.s(3), show.s(), split.s(), map(size.s()), sum.s()), 2);
  await gives(chain(add.s(1, 2), show.s('kg'), add.si(1, 1), most.s(7, 5)), 7);
  await gives(chain(add.s(1, 1), group(add.s(0), show.s()), pair.s()), '2 m2 m');
  await gives(chord([add.s(1, 1), show.s(1)], pair.s()), '1 m1 m');
  await gives(chord(group([1, 2].map((x) => add.s(x, x))), sum.s()), 6);
  await gives(group(group(add.s(1, 1)), group([])), [[2], []]);
  await gives(chain(add.s(0, 0), ...[1, 2, 3].map((x) => add.s(x))), 6);
  await gives(map(group(add.s(1), show.s()), [1]), [[2, '1 m']]);
  await gives(map(add.si(1, 1), [5, 6]), [2, 2]);
  await gives(chain(nothing.s(), add.si(1, 2), bound.s()), 'own.name 3');
  await gives(nothing.s(), null);
  await gives(mixed.s(), { at: new Date(0), tags: ['a'], sizes: { a: 1 }, bytes: new Uint8Array([97]) });
});

test('the TypeScript SDK infers the exact result types of chains, groups and maps', () => {
  expectTypeOf(outputOf(chain(add.s(1, 2), show.s()))).toEqualTypeOf<string>();
  expectTypeOf(outputOf(group(add.s(1, 2), show.s(1)))).toEqualTypeOf<[number, string]>();
  expectTypeOf(outputOf(group(new Set([add.s(1, 2)])))).toEqualTypeOf<number[]>();
  expectTypeOf(outputOf(chain(split.s('a'), map(size.s())))).toEqualTypeOf<number[]>();
  expectTypeOf(outputOf(add.chunks([[1, 2]], 1))).toEqualTypeOf<number[][]>();
  expectTypeOf(outputOf(app.task('any').s(1, 'a'))).toEqualTypeOf<unknown>();
  expectTypeOf(outputOf(tree.s())).toExtend<Json>();
  expectTypeOf(outputOf(app.task<() => bigint>('id').s())).toEqualTypeOf<bigint | number>();
  expectTypeOf(() => show.delay(1)).returns.toEqualTypeOf<Promise<AsyncResult<string>>>();
  expectTypeOf(() => app.send(add.s(1, 2))).returns.toEqualTypeOf<Promise<AsyncResult<number>>>();
  expect(Object.keys(app.tasks(tasks))).not.toContain('notATask');
});

test('in the TypeScript SDK, an errback receives the failure as its first argument, before its own arguments', async () => {
  const failing = { ...tasks, add: () => Promise.reject(new RangeError('no')) };
  const run = await runWorkflow(chain(add.s(1, 2), add.s(3)).linkError(told.s('to ')), { tasks: failing });
  expect(run.callsOf('told').map(({ result }) => result)).toEqual(['to RangeError']);
});

/** Never called: the compiler must refuse each line. */
export const refused = () => [
  // @ts-expect-error a number is no text
  chain(add.s(1, 2), size.s()),
  // @ts-expect-error the third step gets text
  chain(add.s(1, 2), show.s(), add.s(1)),
  // @ts-expect-error one argument too many
  chain(add.s(1, 2), add.s(3, 4)),
  // @ts-expect-error one argument too few
  chain(add.s(1, 2), add.s()),
  // @ts-expect-error the task takes no result
  chain(add.s(1, 2), nothing.s()),
  // @ts-expect-error null is no number
  chain(nothing.s(), add.s(1)),
  // @ts-expect-error one member takes text
  chain(add.s(1, 2), group(add.s(1), size.s())),
  // @ts-expect-error the list has text
  chord([add.s(1, 2), show.s(1)], sum.s()),
  // @ts-expect-error the members are in the wrong order
  chord([show.s(1), add.s(1, 2)], pair.s()),
  // @ts-expect-error the items are text
  chain(split.s('a'), map(add.s(1))),
  // @ts-expect-error a number is no list
  chain(add.s(1, 2), map(add.s(1))),
  // @ts-expect-error each of these steps would get the text of the one before
  chain(add.s(1, 2), ...[1, 2].map(() => show.s())),
  // @ts-expect-error the type of a task by name is not known
  chain(app.task('any').s(), add.s(1)),
  // @ts-expect-error a number is no text
  add.s(1, 2).pipe(size.s()),
  // @ts-expect-error the callback takes text
  add.s(1, 2).link(size.s()),
  // @ts-expect-error an errback gets a failure
  add.s(1, 2).linkError(add.s(1)),
  // @ts-expect-error the first argument is missing
  chain(add.s(1), add.s(2)).delay(),
  // @ts-expect-error one member lacks an argument
  group(add.s(1, 2), add.s(1)).delay(),
  // @ts-expect-error the first argument is missing
  app.send(add.s(1)),
  // @ts-expect-error text is no number
  add.s('1'),
  // @ts-expect-error an immutable signature has all arguments
  add.si(1),
  // @ts-expect-error the task takes two arguments
  add.map([1]),
  // @ts-expect-error a task is no signature
  chain(add.s(1, 2), add),
];
