import { describe, expect, test } from 'vitest';
import { addWork, meanTaskMs, tasksPerSlotWithin, workSince, type WorkDone } from '#core/pools/scaling/task-time.ts';

test.each([
  { why: 'a task whose time is unknown needs a slot of its own', waitMs: 30_000, taskMs: undefined, want: 1 },
  { why: 'a task that takes longer than the allowed wait needs its own slot', waitMs: 30_000, taskMs: 31_000, want: 1 },
  { why: 'a slot begins one task at once and one when that has ended', waitMs: 30_000, taskMs: 30_000, want: 2 },
  { why: 'short tasks share a slot', waitMs: 30_000, taskMs: 1_000, want: 31 },
  { why: 'without any wait each task needs a slot', waitMs: 0, taskMs: 10, want: 1 },
  { why: 'there is a bound, however short tasks are', waitMs: 3_600_000, taskMs: 0, want: 10_000 },
])(
  'the autoscaler derives how many tasks may share one worker slot from the task duration and the allowed wait: $why',
  ({ waitMs, taskMs, want }) => {
    expect(tasksPerSlotWithin(waitMs, taskMs)).toBe(want);
  },
);

/** How long the last of `tasks` equal tasks waits, when `slots` slots run them one after the other. */
function longestWait(tasks: number, slots: number, taskMs: number): number {
  return (Math.ceil(tasks / slots) - 1) * taskMs;
}

test('with the computed number of worker slots no task waits longer than allowed, and with one slot fewer the last task does', () => {
  for (const taskMs of [300, 1_000, 7_000]) {
    const slots = Math.ceil(1_000 / tasksPerSlotWithin(10_000, taskMs));
    expect(longestWait(1_000, slots, taskMs)).toBeLessThanOrEqual(10_000);
    expect(longestWait(1_000, slots - 1, taskMs)).toBeGreaterThan(10_000);
  }
});

describe("the autoscaler's estimate of the mean task duration", () => {
  const tasks = (ended: number, eachMs: number): WorkDone => ({ ended, workedMs: ended * eachMs });

  test('is unknown until the first task has ended', () => {
    expect(meanTaskMs(undefined)).toBeUndefined();
    expect(meanTaskMs({ ended: 0, workedMs: 5_000 })).toBeUndefined();
  });

  test('follows the most recent tasks', () => {
    let done = addWork(undefined, tasks(100_000, 1_000));
    expect(meanTaskMs(done)).toBe(1_000);
    for (let i = 0; i < 20; i += 1) done = addWork(done, tasks(10, 5_000));
    expect(meanTaskMs(done)).toBeGreaterThan(4_500);
  });

  test('grows while a long task runs', () => {
    const done = addWork(addWork(undefined, tasks(50, 1_000)), { ended: 0, workedMs: 600_000 });
    expect(meanTaskMs(done)).toBe(13_000);
  });

  test('counts only the tasks that a worker has finished since its last report, or since it restarted', () => {
    expect(workSince(tasks(5, 100), tasks(7, 100))).toEqual(tasks(2, 100));
    expect(workSince(tasks(5, 100), tasks(1, 100))).toEqual(tasks(1, 100));
    expect(workSince(undefined, tasks(7, 100))).toEqual(tasks(7, 100));
  });
});
