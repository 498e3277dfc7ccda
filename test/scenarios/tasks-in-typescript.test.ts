import { expect, test, vi } from 'vitest';
import { runWorkflow } from '#cli/testing/testing-api.ts';

/** What authors of tasks in TypeScript rely on, with a workflow around them. */

test('bytes, dates and infinite numbers reach the next task unchanged', async () => {
  const at = new Date('2026-01-02T03:04:05.678Z');
  const photo = { image: Buffer.from([137, 80, 78, 71]), at, ratio: 1 / 0 };
  const run = await runWorkflow(
    { chain: [{ task: 'take' }, { task: 'look' }] },
    {
      tasks: {
        take: () => photo,
        look: (given: typeof photo) => [given.image.length, given.at.getTime(), given.ratio],
      },
    },
  );
  expect(run.result).toEqual([4, at.getTime(), Infinity]);
  expect(run.callsOf('look')[0]?.args).toEqual([{ ...photo, image: Uint8Array.from(photo.image) }]);
});

test('keyword arguments go to the same-named parameters of a TypeScript task, and an unknown name fails the task', async () => {
  const add = (x: number, y = 1): number => x + y;
  const train = (data: readonly number[], { epochs = 300 } = {}): string => `${data.length} for ${epochs}`;
  const run = await runWorkflow(
    {
      group: [
        { task: 'add', kwargs: { y: 2, x: 1 } },
        { task: 'train', kwargs: { epochs: 5, data: [1] } },
        { task: 'add', args: [1], kwargs: { z: 2 }, onFailure: 'Continue' },
      ],
    },
    { tasks: { add, train } },
  );
  expect(run.result).toEqual([3, '1 for 5', null]);
  expect(run.failures).toMatchObject([
    { type: 'TypeError', message: expect.stringContaining('no parameter is called z') as string },
  ]);
});

test('in a test, a stub without named parameters takes any keyword argument, and other functions do not', async () => {
  const step = { args: ['/data'], kwargs: { dryRun: true }, onFailure: 'Continue' } as const;
  const tasks = { stub: () => 'stubbed', mock: vi.fn(() => 'mocked'), wipe: (folder: string) => folder };
  const run = await runWorkflow({ group: Object.keys(tasks).map((task) => ({ task, ...step })) }, { tasks });
  expect(run.result).toEqual(['stubbed', 'mocked', null]);
  expect(tasks.mock).toHaveBeenCalledWith('/data', { dryRun: true });
  expect(run.failures).toMatchObject([{ type: 'TypeError' }]);
});

class Timeout extends Error {}
class ReadTimeout extends Timeout {}

test('`retry.for` retries subclasses of the exception class that it names, but only while the `retry.when` condition is true', async () => {
  const fetch_feed = (): never => {
    throw new ReadTimeout('late');
  };
  const calls = async (retry: object): Promise<number> => {
    const run = await runWorkflow(
      { task: 'fetch_feed', retry: { maxRetries: 3, ...retry } },
      { tasks: { fetch_feed } },
    );
    return run.calls.length;
  };
  expect(await calls({ for: ['Timeout'] })).toBe(4);
  expect(await calls({ for: ['Timeout'], when: 'attempt < 1' })).toBe(2);
  expect(await calls({ for: ['TypeError'] })).toBe(1);
});

test("a `retry.when` condition that cannot be evaluated fails the task, with a message that includes the task's own error", async () => {
  const run = await runWorkflow(
    { task: 'call', retry: { when: 'int(error.message) > 500' }, linkError: [{ task: 'tell' }] },
    {
      tasks: {
        call: () => Promise.reject(new Error('gone')),
        tell: (_request: unknown, exc: { exc_type: string }) => exc.exc_type,
      },
    },
  );
  expect(run.calls).toHaveLength(2);
  expect(run.callsOf('tell')[0]?.result).toBe('ConditionFailed');
  expect(run.failures).toMatchObject([
    {
      type: 'ConditionFailed',
      message: expect.stringMatching(/^spec: retry\.when: .*; the task failed with Error: gone$/) as string,
    },
  ]);
});

test("a TypeScript task fails with TypeError if it would drop one of its step's `args`, or a column of an unpacked row", async () => {
  const remove = vi.fn<(folder: string) => void>();
  const tasks = { train: () => 'models/new', remove: (folder: string) => remove(folder) };
  const failureOf = async (spec: object) => (await runWorkflow(spec, { tasks })).failures[0];
  const refusal = {
    type: 'TypeError',
    message: expect.stringContaining('remove takes 1 positional argument but 2 were given') as string,
  };
  expect(await failureOf({ chain: [{ task: 'train' }, { task: 'remove', args: ['scratch'] }] })).toMatchObject(refusal);
  expect(await failureOf({ map: { task: 'remove', over: [['a', 'b']], unpack: true } })).toMatchObject(refusal);
  expect(remove).not.toHaveBeenCalled();
});

test('a TypeScript errback may ignore the end of `(request, exc, traceback)`, but not its own `args`', async () => {
  const tasks = {
    boom: () => Promise.reject(new Error('no')),
    report: (request: { task: string }, exc: object) => [request.task, exc],
  };
  const linkError = [{ task: 'report' }, { task: 'report', args: ['ops'] }];
  const run = await runWorkflow({ task: 'boom', linkError }, { tasks });
  expect(run.handlers.map(({ state }) => state)).toEqual(['Succeeded', 'Failed']);
});

test("a TypeScript batch that runs out of GPU memory runs again in halves, and fails if a half's results do not match its items", async () => {
  const cause = new Error('Failed to allocate memory for requested buffer of size 939524096');
  const embed = (items: number[], repeats: number): number[][] => {
    if (items.length > 2) throw new Error('inference failed', { cause });
    return items.splice(0).flatMap((item, _, all) => Array.from({ length: repeats }, () => [item, all.length]));
  };
  const run = (more: object) =>
    runWorkflow({ map: { task: 'embed', over: [1, 2, 3, 4, 5], batch: 5, args: [1], ...more } }, { tasks: { embed } });
  expect((await run({})).result).toEqual([2, 2, 1, 2, 2].map((size, at) => [at + 1, size]));
  expect((await run({ retry: { onLost: 'Fail', maxRetries: 0 } })).failures).toMatchObject([{ type: 'Error' }]);
  expect((await run({ args: [2] })).failures[0]?.message).toContain('for 2 items of a split batch');
});
