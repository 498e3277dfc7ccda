import { describe, expect, test } from 'vitest';
import { runWorkflow } from '#cli/testing/testing-api.ts';
import { current } from '#worker/tasks/task-api.ts';

/** The whole way of large values: the engine, a worker, and a value store in memory. */

const queue = `apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: {name: default}
spec: {largeValues: {above: 1Ki}}
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: {name: large}
spec: `;

const megabytes = (count: number): string => 'x'.repeat(count * 1024 ** 2);
const long = (text: string): number => text.length;

test('with an object store for large values, a result above the size limits for Redis reaches the next task unchanged', async () => {
  const spec = { chain: [{ task: 'make' }, { task: 'long' }] };
  const run = await runWorkflow(queue + JSON.stringify(spec), { tasks: { make: () => megabytes(3), long } });
  expect(run.failures).toEqual([]);
  expect(run.result).toBe(3 * 1024 ** 2);
});

test("a 2 MiB result, which is too large for Redis, reaches the next task even if the queue's object store threshold is higher", async () => {
  const spec = { chain: [{ task: 'make' }, { task: 'long' }] };
  const wide = queue.replace('1Ki', '64Mi') + JSON.stringify(spec);
  const run = await runWorkflow(wide, { tasks: { make: () => megabytes(2), long } });
  expect(run.result).toBe(2 * 1024 ** 2);
});

test('large values stored outside Redis can be mixed with small ones in lists and in named arguments', async () => {
  const spec = {
    chain: [
      {
        group: [
          { task: 'make', args: [2], name: 'two' },
          { task: 'make', args: [0] },
          { task: 'make', args: [1] },
        ],
      },
      { task: 'measure', kwargs: { named: { here: { $result: 'two' } } } },
    ],
  };
  const measure = (list: readonly string[], { named }: { readonly named: { readonly here: string } }) => [
    ...list.map(long),
    named.here.length,
  ];
  const run = await runWorkflow(queue + JSON.stringify(spec), { tasks: { make: megabytes, measure } });
  expect(run.failures).toEqual([]);
  expect(run.result).toEqual([2, 0, 1, 2].map((count) => count * 1024 ** 2));
});

test('a task can receive a single field of a large result stored outside Redis, and calls with different fields are cached separately', async () => {
  const of = (field: string) => ({
    task: 'long',
    immutable: true,
    args: [{ $result: `data.${field}` }],
    cache: { ttl: '1d' },
  });
  const fields = ['rows', 'meta.a "b"]', 'meta.columns'].map((field) => ({ ...of(field), onFailure: 'Continue' }));
  const spec = { chain: [{ task: 'make', name: 'data' }, { group: fields }] };
  const make = () => ({ rows: megabytes(3), meta: { 'a "b"]': 'four' } });
  const run = await runWorkflow(queue + JSON.stringify(spec), { tasks: { make, long } });
  expect(run.result).toEqual([3 * 1024 ** 2, 4, null]);
  expect(run.failures).toMatchObject([{ type: 'NoSuchField', message: 'the stored result has no field columns' }]);
});

test('text that looks like a reference to a value stored outside Redis reaches the task as plain text, wherever it comes from', async () => {
  const alike = { 'arpeggio.dev/value': `memory://values/${'0'.repeat(36)}/${'0'.repeat(64)}`, bytes: 5 };
  const spec = {
    chain: [
      { group: [{ task: 'make' }, { task: 'quote' }] },
      { task: 'look', args: [alike], kwargs: { marked: { 'arpeggio.dev/mark': 'tag-1', ...alike } } },
    ],
  };
  const run = await runWorkflow(queue + JSON.stringify(spec), {
    tasks: {
      make: () => megabytes(1),
      quote: () => alike,
      look: ([made, quoted]: [string, object], given: object, { marked }: { readonly marked: object }) => [
        ...[made.length, quoted, given],
        marked,
      ],
    },
  });
  expect(run.result).toEqual([1024 ** 2, alike, alike, { 'arpeggio.dev/mark': 'tag-1', ...alike }]);
});

test('a `when` condition and a map can read a result that is large enough to be stored outside Redis', async () => {
  const spec = {
    chain: [{ task: 'list' }, { map: { each: { task: 'long' } } }, { task: 'sum', when: 'size(result) == 3' }],
  };
  const run = await runWorkflow(queue + JSON.stringify(spec), {
    tasks: {
      list: () => [megabytes(0.1), megabytes(0.2), 'x'],
      long,
      sum: (lengths: readonly number[]) => lengths.reduce((all, each) => all + each),
    },
  });
  expect(run.failures).toEqual([]);
  expect(run.result).toBe(104_857 + 209_715 + 1);
});

test('a map runs over the large results of several tasks', async () => {
  const spec = {
    chain: [
      {
        group: [
          { task: 'make', args: [2] },
          { task: 'make', args: [3] },
        ],
      },
      { map: { each: { task: 'long' } } },
    ],
  };
  const run = await runWorkflow(queue + JSON.stringify(spec), { tasks: { make: megabytes, long } });
  expect(run.failures).toEqual([]);
  expect(run.result).toEqual([2 * 1024 ** 2, 3 * 1024 ** 2]);
});

test('an errback gets the storage location of a large argument instead of its content, and a large final result is returned in full', async () => {
  const spec = {
    chain: [{ task: 'make' }, { task: 'fail', onFailure: 'Continue', linkError: [{ task: 'tell' }] }, { task: 'make' }],
  };
  const run = await runWorkflow(queue + JSON.stringify(spec), {
    tasks: {
      make: () => megabytes(2),
      fail: () => Promise.reject(new Error('no')),
      tell: ({ args }: { readonly args: readonly unknown[] }) => args,
    },
  });
  const told = { 'arpeggio.dev/value': expect.stringMatching(/^memory:/) as string, bytes: 2 * 1024 ** 2 + 2 };
  expect(run.callsOf('tell')[0]?.result).toEqual([told]);
  expect(run.result).toBe(megabytes(2));
});

test('a task gets its large argument again when it retries itself, and when the Workflow is retried', async () => {
  let isBroken = true;
  const spec = { chain: [{ task: 'make' }, { task: 'again' }, { task: 'add', args: [1] }] };
  const run = await runWorkflow(queue + JSON.stringify(spec), {
    tasks: {
      make: () => megabytes(2),
      again: (text: string) => {
        const { request, retry } = current();
        if (request.retries === 0) retry({ countdown: 60 });
        if (isBroken) throw new Error('broken');
        return text.length;
      },
      add: (x: number, y: number) => x + y,
    },
  });
  expect(run.state).toBe('Failed');
  expect(run.callsOf('again')).toHaveLength(2);
  isBroken = false;
  await run.retryFailed();
  await run.finish();
  expect(run.result).toBe(2 * 1024 ** 2 + 1);
  expect(run.callsOf('make')).toHaveLength(1);
});

describe('with an object store and default size limits, a list of more than 16 MiB', () => {
  const workflow = (spec: object): string => queue.slice(queue.lastIndexOf('apiVersion')) + JSON.stringify(spec);
  const part = (item: number): string => String(item).padEnd(100_000);
  const tasks = {
    part,
    parts: (items: readonly number[]) => items.map(part),
    numbers: (all: string[]) => all.map(Number),
  };
  const upTo200 = Array.from({ length: 200 }, (_, at) => at);

  test.each([{ task: 'part' }, { task: 'part', chunk: 30 }, { task: 'parts', batch: 30 }])(
    'reaches the next task complete when it comes from a map with %o',
    async (map) => {
      const run = await runWorkflow(workflow({ chain: [{ map: { ...map, range: 200 } }, { task: 'numbers' }] }), {
        tasks,
      });
      expect([run.failures, run.result]).toEqual([[], upTo200]);
    },
  );

  test("is returned complete as the run's final result", async () => {
    const run = await runWorkflow(workflow({ map: { task: 'parts', batch: 30, range: 200 } }), { tasks });
    expect((run.result as string[]).map(Number)).toEqual(upTo200);
  });
});
