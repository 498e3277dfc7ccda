import { expect, test } from 'vitest';
import { QuickCallBatcher } from '#worker/runtime/runners/quick-call-batcher.ts';
import { BatchGate } from '#worker/tasks/threads/batch-gate.ts';
import type { TaskCall } from '#worker/tasks/calls/call.ts';

function linesOf(lines: QuickCallBatcher, tasks: string): readonly string[] {
  const calls = tasks.split('').map((task) => ({ call: { request: { task } } as TaskCall }));
  return lines.split(calls).map((line) => line.map(({ call }) => call.request.task).join(''));
}

test('a worker batches task calls onto one thread only if they are known to be quick, and only up to about a millisecond of work', () => {
  const lines = new QuickCallBatcher();
  lines.recordDuration('q', 0.3);
  lines.recordDuration('s', 20);
  expect(linesOf(lines, 'qsquuqqq')).toEqual(['qqq', 's', 'u', 'u', 'qq']);
});

test("a worker keeps batching a quick task's calls onto one thread after a single slow call", () => {
  const lines = new QuickCallBatcher();
  for (let n = 0; n < 20; n += 1) lines.recordDuration('q', 0.01);
  lines.recordStall('q');
  lines.recordDuration('q', 500);
  expect(linesOf(lines, 'qqqq')).toEqual(['qqqq']);
});

test('a worker stops batching a task that keeps delaying its batches, until that task is quick again', () => {
  const lines = new QuickCallBatcher();
  for (let n = 0; n < 20; n += 1) lines.recordDuration('q', 0.01);
  for (let n = 0; n < 3; n += 1) lines.recordStall('q');
  expect(linesOf(lines, 'qq')).toEqual(['q', 'q']);
  for (let n = 0; n < 20; n += 1) lines.recordDuration('q', 0.01);
  expect(linesOf(lines, 'qq')).toEqual(['qq']);
});

test('a task call in a batch either runs in its worker thread or is taken back by the main thread, never both', () => {
  const main = new BatchGate();
  const thread = new BatchGate(main.memory);
  main.open(2);
  expect([thread.claim(2), main.close(), thread.claim(3), main.close()]).toEqual([true, 3, false, Infinity]);
});
