import { current, task } from 'arpeggio';
import { runWorkflow, sleep } from 'arpeggio/testing';
import { expect, test } from 'vitest';

const items = Array.from({ length: 100 }, (_, at) => at);

test('in `arpeggio/testing`, the steps of a map share batches, and each is recorded and retried by itself', async () => {
  const sizes: number[] = [];
  const double = task({ batchSize: 50 }, async (numbers: number[]) => {
    sizes.push(numbers.length);
    await sleep('1h');
    return numbers.map((each) => (each === 7 && numbers.length > 1 ? new Error('once') : each * 2));
  });
  const spec = { map: { over: items, task: 'double', retry: { maxRetries: 1 } } };
  const run = await runWorkflow(spec, { tasks: { double }, concurrency: 1 });
  expect(run.result).toEqual(items.map((each) => each * 2));
  expect(sizes).toEqual([50, 50, 1]);
  expect(run.calls.filter(({ args }) => args[0] === 7).map(({ outcome }) => outcome)).toEqual(['Failed', 'Succeeded']);
});

test('calls whose further arguments differ in the order of keys share no batch', async () => {
  const keys = task({ batchSize: 4 }, (numbers: number[], steps: object) => numbers.map(() => Object.keys(steps)[0]));
  const recipes = () => ({ first: { add: 1, times: 2 }, second: { times: 2, add: 1 } });
  const group = ['first', 'second'].map((field, at) => ({
    task: 'keys',
    immutable: true,
    args: [at, { $result: `recipes.${field}` }],
  }));
  const run = await runWorkflow(
    { chain: [{ task: 'recipes', name: 'recipes' }, { group }] },
    { tasks: { recipes, keys }, concurrency: 1 },
  );
  expect(run.result).toEqual(['add', 'times']);
});

test('a step without an item fails with an error that says so', async () => {
  const double = task({ batchSize: 2 }, (numbers: number[]) => numbers);
  const { calls } = await runWorkflow({ task: 'double' }, { tasks: { double } });
  expect(JSON.stringify(calls[0]?.error)).toContain('the call has no item');
});

const outOfMemory = new Error('CUDA out of memory');

test.each<{ what: string; of: (numbers: number[]) => unknown; result: unknown[]; more?: object }>([
  { what: 'nothing', of: () => undefined, result: [null, null, null] },
  { what: 'a Float32Array', of: (numbers) => Float32Array.from(numbers), result: [1, 2, 3] },
  { what: 'a binary Float32Array', of: (all) => Float32Array.from(all), result: [1, 2, 3], more: { binary: true } },
  { what: 'a Uint8Array', of: (numbers) => Uint8Array.from(numbers), result: [1, 2, 3] },
])("a function that returns $what serves single calls, a map's batch and its halves", async ({ of, result, more }) => {
  for (const [batch, fits] of [
    [undefined, 3],
    [3, 3],
    [3, 2],
  ] as const) {
    const save = task({ batchSize: 4 }, (numbers: number[]) => {
      if (numbers.length > fits) throw outOfMemory;
      return of(numbers);
    });
    const map = { task: 'save', over: [1, 2, 3], ...(batch && { batch }), ...more };
    const spec = { chain: [{ map }, { task: 'list' }] };
    const run = await runWorkflow(spec, { tasks: { save, list: (all: unknown[]) => [...all] } });
    expect(run.result).toEqual(result);
  }
});

test.each([
  { how: 'in its message', binary: false },
  { how: 'as large values', binary: true },
])("the halves of a map's batch get the arguments as they were sent $how", async ({ binary }) => {
  const shared = new Float32Array(2);
  const load = (value: number) => new Float32Array(20_000).fill(value);
  const scale = (images: Float32Array[], settings: { factor: number }) => {
    for (const image of images) image[0]! *= settings.factor;
    settings.factor = 0;
    if (images.length > 2) throw outOfMemory;
    expect(current().batchRequests).toHaveLength(2);
    shared.set(images.map((image) => image[0]!));
    return shared;
  };
  const spec = {
    chain: [
      { map: { task: 'load', over: [1, 2, 3, 4], binary } },
      { map: { task: 'scale', batch: 4, args: [{ factor: 10 }] } },
    ],
  };
  const { failures, result } = await runWorkflow(spec, { tasks: { load, scale } });
  expect([failures, result]).toEqual([[], [10, 20, 30, 40]]);
});
