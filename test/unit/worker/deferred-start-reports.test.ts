import { describe, expect, test } from 'vitest';
import { DeferredStartReports } from '#worker/runtime/reporting/deferred-start-reports.ts';
import { ManualClock } from '../../support/fixtures/manual-clock.ts';

function watched() {
  const clock = new ManualClock();
  const timers: number[] = [];
  const starts = new DeferredStartReports({
    nowMs: () => clock.nowMs(),
    after: (delayMs, call) => {
      timers.push(delayMs);
      return clock.after(delayMs, call);
    },
  });
  const told: string[] = [];
  return { clock, timers, starts, told, begin: (tag: string) => starts.began(tag, () => told.push(tag)) };
}

describe("a worker's reports that a task has started", () => {
  test('are sent once, after the task has run for a second', async () => {
    const { clock, told, begin } = watched();
    begin('a');
    await clock.advance(400);
    begin('b');
    await clock.advance(599);
    expect(told).toEqual([]);
    await clock.advance(1);
    expect(told).toEqual(['a']);
    await clock.advance(400);
    expect(told).toEqual(['a', 'b']);
    await clock.advance(60_000);
    expect(told).toEqual(['a', 'b']);
  });

  test('are not sent for tasks that end within a second, and need only one timer for any number of tasks', async () => {
    const { clock, timers, starts, told, begin } = watched();
    for (let index = 0; index < 1_000; index += 1) {
      begin(`short-${index}`);
      starts.ended(`short-${index}`);
    }
    begin('long');
    await clock.advance(1_000);
    expect([told, timers]).toEqual([['long'], [1_000]]);
    begin('again');
    await clock.advance(1_000);
    expect([told, timers]).toEqual([
      ['long', 'again'],
      [1_000, 1_000],
    ]);
  });
});
