import { expect, test } from 'vitest';
import { timelineOf } from '../../../dashboard/page/workflow/tasks/timeline-model.ts';
import type { RunTask } from '../../../dashboard/page/workflow/tasks/run-task.ts';

test("a Workflow's timeline in the dashboard spans from when its first task was due until its last task ended, or until now", () => {
  const task = (name: string, dueAt?: string, finishedAt?: string): RunTask =>
    ({ metadata: { name, uid: name }, step: 0, dueAt, finishedAt }) as RunTask;
  const tasks = [
    task('second', '2026-12-24T00:00:10Z'),
    task('first', '2026-12-24T00:00:00Z', '2026-12-24T00:00:10Z'),
    task('never'),
  ];
  const { bars, spanMs } = timelineOf(tasks, Date.parse('2026-12-24T00:00:20Z'));
  expect(spanMs).toBe(20_000);
  expect(bars.map((bar) => [bar.task.metadata?.name, bar.from, bar.to])).toEqual([
    ['first', 0, 0.5],
    ['second', 0.5, 1],
  ]);
});
