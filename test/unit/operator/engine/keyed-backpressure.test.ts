import { expect, test } from 'vitest';
import { maxParkedMessages, type KeyedQueueLoad } from '#core/workflow/decide/backpressure.ts';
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

test('a map of a million tasks that wait for their key parks a bounded number, and other runs can still send tasks', () => {
  const { fill } = openWindow({});
  expect(fill('loud', 1_000_000)).toBe(maxParkedMessages + 10);
  expect(fill('quiet', 3)).toBe(3);
  // Two portions of the 36 messages that may wait.
  expect(fill('also loud', 1_000_000)).toBe(72);
});

test('backpressure admits enough tasks for round-robin among keys, after a first batch has shown their size', () => {
  const { take, fill } = openWindow({});
  expect([take('a', 5_046), take('a', 5_000)]).toEqual([46, 0]);
  expect(fill('a', 5_000, 5_000)).toBe(5_000);
});

test('a large run without keys has the usual backpressure limit, and other runs can send beside thousands of startable tasks', () => {
  expect(openWindow({ keyless: 46 }).fill('a', 5_000, 5_000)).toBe(46);
  const { window, fill } = openWindow({});
  fill('loud', 5_000, 5_000);
  window.setKeyedQueues(new Map([['q', { isRoundRobin: true, isFull: false, unsorted: 0, keyless: 46 }]]));
  expect(fill('quiet', 3, 5_000)).toBe(3);
});

test('on a queue with only unique, the backpressure limit grows only for tasks that cannot start', () => {
  expect(openWindow({ isRoundRobin: false }).fill('a', 5_000, 5_000)).toBe(46);
  expect(openWindow({ isRoundRobin: false }).fill('a', 5_000, 0)).toBe(5_000);
});

test('when the parked messages are too large, a run has the usual backpressure limit', () => {
  expect(openWindow({ isFull: true }).fill('a', 5_000)).toBe(46);
});

test('no message skips the backlog of a keyed queue until its key rules are removed', () => {
  const { window, take } = openWindow({ isRoundRobin: false });
  take('large', 100_000);
  window.recordRemoved('large', 'q', 2);
  window.request('large', new Map());
  expect([take('small', 1), window.grantAhead('small', 'q', 1)]).toEqual([1, 0]);
  window.setKeyedQueues(new Map());
  expect([take('other', 1), window.grantAhead('other', 'q', 1)]).toEqual([1, 1]);
});
