import { expect, test } from 'vitest';
import { QuickCallBatcher } from '#worker/runtime/runners/quick-call-batcher.ts';
import { BatchGate } from '#worker/tasks/threads/batch-gate.ts';
import type { TaskCall } from '#worker/tasks/calls/call.ts';

function linesOf(lines: QuickCallBatcher, tasks: string): readonly string[] {
  const calls = tasks.split('').map((task) => ({ call: { request: { task } } as TaskCall }));
  return lines.split(calls).map((line) => line.map(({ call }) => call.request.task).join(''));
}

test('only calls that are known to be quick are batched for one thread, and only up to about a millisecond', () => {
  const lines = new QuickCallBatcher();
  lines.recordDuration('q', 0.3);
  lines.recordDuration('s', 20);
  expect(linesOf(lines, 'qsquuqqq')).toEqual(['qqq', 's', 'u', 'u', 'qq']);
});

test('one slow call among quick ones does not give each call a thread', () => {
  const lines = new QuickCallBatcher();
  for (let n = 0; n < 20; n += 1) lines.recordDuration('q', 0.01);
  lines.recordStall('q');
  lines.recordDuration('q', 500);
  expect(linesOf(lines, 'qqqq')).toEqual(['qqqq']);
});

test('a task that keeps delaying batches runs alone until it is quick again', () => {
  const lines = new QuickCallBatcher();
  for (let n = 0; n < 20; n += 1) lines.recordDuration('q', 0.01);
  for (let n = 0; n < 3; n += 1) lines.recordStall('q');
  expect(linesOf(lines, 'qq')).toEqual(['q', 'q']);
  for (let n = 0; n < 20; n += 1) lines.recordDuration('q', 0.01);
  expect(linesOf(lines, 'qq')).toEqual(['qq']);
});

test('a batched call either runs in its thread or is taken back, never both', () => {
  const main = new BatchGate();
  const thread = new BatchGate(main.memory);
  main.open(2);
  expect([thread.claim(2), main.close(), thread.claim(3), main.close()]).toEqual([true, 3, false, Infinity]);
});
