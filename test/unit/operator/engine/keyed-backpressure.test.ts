import { expect, test } from 'vitest';
import { maxParkedMessages, type KeyedQueueLoad } from '#core/runs/workflow/decide/backpressure.ts';
import { defaultPriority, Backpressure } from '#operator/engine/backpressure/backpressure.ts';
import { ManualClock } from '../../../support/fixtures/manual-clock.ts';

/** Ten slots, so the usual window has 46 messages. */
function openWindow(lines: Partial<KeyedQueueLoad>) {
  const window = new Backpressure({ clock: new ManualClock(), capacityOf: () => 10, onCapacity: () => undefined });
  window.setKeyedQueues(new Map([['q', { isRoundRobin: true, isFull: false, unsorted: 0, keyless: 0, ...lines }]]));
  const take = (run: string, count: number): number => {
    window.request(run, new Map([['q', new Map([[defaultPriority, count]])]]));
    return window.grant(run, 'q', defaultPriority, Infinity);
  };
  /** How many tasks the run has sent after many readings, each of which found so many that can begin. */
  const fill = (run: string, count: number, startable = 0): number => {
    let sent = 0;
    for (let reading = 0; reading < 1_000; reading += 1) {
      sent += take(run, count - sent);
      window.recordWaiting('q', startable);
    }
    window.request(run, new Map());
    return sent;
  };
  return { window, take, fill };
}

test("if a queue's per-key limits block all tasks of a map of a million items, only a bounded number are sent, and other runs can still send", () => {
  const { fill } = openWindow({});
  expect(fill('loud', 1_000_000)).toBe(maxParkedMessages + 10);
  expect(fill('quiet', 3)).toBe(3);
  // Two portions of the 36 messages that may wait.
  expect(fill('also loud', 1_000_000)).toBe(72);
});

test('on a queue with per-key limits, a workflow run may send thousands of tasks to the broker, so that the tasks of every key get their turn', () => {
  const { take, fill } = openWindow({});
  expect([take('a', 5_046), take('a', 5_000)]).toEqual([46, 0]);
  expect(fill('a', 5_000, 5_000)).toBe(5_000);
});

test("on a queue with per-key limits, a workflow run's tasks without a key are subject to the ordinary limit on queued tasks", () => {
  expect(openWindow({ keyless: 46 }).fill('a', 5_000, 5_000)).toBe(46);
  const { window, fill } = openWindow({});
  fill('loud', 5_000, 5_000);
  window.setKeyedQueues(new Map([['q', { isRoundRobin: true, isFull: false, unsorted: 0, keyless: 46 }]]));
  expect(fill('quiet', 3, 5_000)).toBe(3);
});

test("on a queue that deduplicates tasks (`unique`), a workflow run's tasks that cannot start yet do not count against the limit on queued tasks", () => {
  expect(openWindow({ isRoundRobin: false }).fill('a', 5_000, 5_000)).toBe(46);
  expect(openWindow({ isRoundRobin: false }).fill('a', 5_000, 0)).toBe(5_000);
});

test("the ordinary limit on a workflow run's queued tasks applies again when the messages blocked by per-key limits take too much space", () => {
  expect(openWindow({ isFull: true }).fill('a', 5_000)).toBe(46);
});

test("a small workflow run's task does not jump to the front of a queue that has per-key limits or deduplication", () => {
  const { window, take } = openWindow({ isRoundRobin: false });
  take('large', 100_000);
  window.recordRemoved('large', 'q', 2);
  window.request('large', new Map());
  expect([take('small', 1), window.grantAhead('small', 'q', 1)]).toEqual([1, 0]);
  window.setKeyedQueues(new Map());
  expect([take('other', 1), window.grantAhead('other', 'q', 1)]).toEqual([1, 1]);
});
