import { task } from 'arpeggio';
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

test('a step without an item fails with an error that says so', async () => {
  const double = task({ batchSize: 2 }, (numbers: number[]) => numbers);
  const { calls } = await runWorkflow({ task: 'double' }, { tasks: { double } });
  expect(JSON.stringify(calls[0]?.error)).toContain('the call has no item');
});
