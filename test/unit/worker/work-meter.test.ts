import { expect, test } from 'vitest';
import { TaskCounters } from '#worker/runtime/reporting/task-counters.ts';

const nowMs = Date.UTC(2027, 5);

test('another thread can read how long a worker has been busy with tasks, including tasks that are still running', () => {
  const { work, memory } = new TaskCounters();
  work.began(nowMs);
  work.began(nowMs + 500);
  work.ended(nowMs + 1_000);
  const reader = new TaskCounters(memory).work;
  expect(reader.read(nowMs + 2_000)).toEqual({ ended: 1, workedMs: 2_500, running: 1 });
  work.ended(nowMs + 2_000);
  expect(reader.read(nowMs + 9_000)).toEqual({ ended: 2, workedMs: 2_500, running: 0 });
});

test("a worker's counter of busy time stays exact with a thousand concurrent tasks, even years from now", () => {
  const { work } = new TaskCounters();
  const laterMs = Date.UTC(2040, 0);
  for (let i = 0; i < 1_000; i += 1) work.began(laterMs);
  expect(work.read(laterMs + 10)).toEqual({ ended: 0, workedMs: 10_000, running: 1_000 });
});
