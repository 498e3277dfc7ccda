import { describe, expect, test } from 'vitest';
import { current, task } from '../../worker-image/tasks/task-api.ts';
import { runWorkflow, sleep, type TestedCall } from '#cli/testing/testing-api.ts';

/** Seconds since the workflow began. */
const times = (calls: readonly TestedCall[]): readonly number[] =>
  calls.map(({ at }) => (at.getTime() - Date.UTC(2026, 0, 1)) / 1_000);

function fails(): never {
  throw new RangeError('no');
}

describe('task options in the `runWorkflow` test harness', () => {
  test("a task's `autoretryFor` retries are used up before the step's `retry`, and start afresh on each attempt of the step", async () => {
    const options = { autoretryFor: [RangeError], maxRetries: 2, retryBackoff: 60, retryJitter: false };
    const run = await runWorkflow(
      { task: 'fails', retry: { maxRetries: 1, backoff: '500s', jitter: false } },
      { tasks: { fails: task(options, fails) } },
    );
    expect(run).toMatchObject({ state: 'Failed', failures: [{ type: 'RangeError', message: 'no' }] });
    expect(run.calls.map(({ attempt, outcome }) => [attempt, outcome])).toEqual([
      ...[0, 0, 0].map((attempt) => [attempt, 'Retried']),
      ...[1, 1, 1].map((attempt) => [attempt, 'Retried']),
    ]);
    expect(times(run.calls)).toEqual([0, 60, 180, 680, 740, 860]);
  });

  test('retry jitter gives the same times in every test run', async () => {
    const options = { autoretryFor: [RangeError], maxRetries: 3, retryBackoff: 60 };
    const spec = { group: [{ task: 'fails' }, { task: 'fails' }] };
    const runs = [1, 2].map(() => runWorkflow(spec, { tasks: { fails: task(options, fails) } }));
    const [first, second] = (await Promise.all(runs)).map(({ calls }) => times(calls));
    expect(first).toHaveLength(8);
    expect(first).toEqual(second);
    expect(new Set(first).size).toBe(7);
  });

  test("a task's own time limits apply unless the workflow step overrides them", async () => {
    const slow = task({ timeLimit: 3_600, softTimeLimit: 1_800 }, () => sleep('100h'));
    const group = [{ task: 'slow' }, { task: 'slow', softTimeLimit: '2h' }, { task: 'slow', timeLimit: '10m' }];
    const run = await runWorkflow({ group }, { tasks: { slow } });
    expect(run.failures.map(({ type }) => type)).toEqual([
      'SoftTimeLimitExceeded',
      'TimeLimitExceeded',
      'TimeLimitExceeded',
    ]);
    expect(run.clock.elapsedMs).toBe(3_600_000);
  });

  test('a task with `ignoreResult` still passes its result to the next step', async () => {
    const tasks = { quiet: task({ ignoreResult: true }, () => 7), next: (n: number) => n + 1 };
    const run = await runWorkflow({ chain: [{ task: 'quiet' }, { task: 'next' }] }, { tasks });
    expect(run.result).toBe(8);
  });

  test('a retry with an infinite countdown fails the task at once', async () => {
    const run = await runWorkflow(
      { task: 'waits' },
      { tasks: { waits: () => current().retry({ countdown: Infinity }) } },
    );
    expect(run.failures[0]).toMatchObject({
      type: 'TypeError',
      message: expect.stringContaining('countdown is Infinity') as string,
    });
  });
});

describe("a task's `rateLimit` in the `runWorkflow` test harness", () => {
  const limited = (rateLimit: string | number): ((n: number) => number) => task({ rateLimit }, (n: number) => n);
  const group = (count: number): readonly object[] =>
    Array.from({ length: count }, (_, index) => ({ task: 'limited', args: [index] }));

  test("spreads the task's calls over time, in order, and delays no other task", async () => {
    const spec = { group: [...group(60), { task: 'other' }] };
    const run = await runWorkflow(spec, { tasks: { limited: limited('6/m'), other: () => 0 }, concurrency: 2 });
    expect(times(run.callsOf('limited'))).toEqual(Array.from({ length: 60 }, (_, index) => index * 10));
    expect(run.callsOf('limited').map(({ args }) => args[0])).toEqual(Array.from({ length: 60 }, (_, index) => index));
    expect(times(run.callsOf('other'))).toEqual([0]);
  });

  test('never lets more tasks run at once than `concurrency` allows', async () => {
    const slow = task({ rateLimit: 1 }, () => sleep('10s'));
    const run = await runWorkflow(
      { group: Array.from({ length: 6 }, () => ({ task: 'slow' })) },
      {
        tasks: { slow },
        concurrency: 2,
      },
    );
    expect(times(run.calls)).toEqual([0, 1, 10, 11, 20, 21]);
  });

  test('delays the next chunk of a map as if each item of the previous chunk were a separate call', async () => {
    const spec = { map: { task: 'limited', over: [1, 2, 3, 4, 5, 6], chunk: 3 } };
    const run = await runWorkflow(spec, { tasks: { limited: limited('6/m') } });
    expect(times(run.calls)).toEqual([0, 30]);
  });
});
