import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Alarms, type Sleeper } from '#operator/small-runs/alarms.ts';

/** The clock that alarms go by may be set apart from the one that timers go by. */
function open(onWake: (sleeper: Sleeper) => void = () => undefined) {
  const time = { ms: 0, aheadMs: 0 };
  const timers = new Set<{ readonly atMs: number; readonly call: () => void }>();
  const woken: [Sleeper, number][] = [];
  const after = (delayMs: number, call: () => void) => {
    const timer = { atMs: time.ms + delayMs, call };
    timers.add(timer);
    return () => void timers.delete(timer);
  };
  const alarms = new Alarms<Sleeper>({ nowMs: () => time.ms + time.aheadMs, after }, (sleeper) => {
    woken.push([sleeper, time.ms]);
    onWake(sleeper);
  });
  const pass = (ms: number): void => {
    const endMs = time.ms + ms;
    for (let [next] = timers; next !== undefined && next.atMs <= endMs; [next] = timers) {
      timers.delete(next);
      time.ms = next.atMs;
      next.call();
    }
    time.ms = endMs;
  };
  return { alarms, time, timers, woken, pass };
}

const aSleeper = (): Sleeper => ({ alarmAtMs: 0, alarmIndex: -1 });

test('however alarms are set, moved and removed, each rings once at its last time, with one timer for all', () => {
  const change = fc.record({
    who: fc.nat(19),
    inMs: fc.option(fc.nat(200_000), { nil: undefined }),
    passMs: fc.nat(9_000),
  });
  fc.assert(
    fc.property(fc.array(change, { maxLength: 80, size: 'max' }), (changes) => {
      const { alarms, time, timers, woken, pass } = open();
      const sleepers = Array.from({ length: 20 }, aSleeper);
      const due = new Map<number, number>();
      for (const { who, inMs, passMs } of [...changes, { who: 0, inMs: undefined, passMs: 200_000 }]) {
        alarms.set(sleepers[who]!, inMs === undefined ? undefined : time.ms + inMs);
        if (inMs === undefined) due.delete(who);
        else due.set(who, time.ms + inMs);
        expect(timers.size).toBeLessThanOrEqual(1);
        pass(passMs);
        const rung = new Map([...due].filter(([, atMs]) => atMs <= time.ms));
        expect(woken).toHaveLength(rung.size);
        expect(new Map(woken.splice(0).map(([sleeper, atMs]) => [sleepers.indexOf(sleeper), atMs]))).toEqual(rung);
        for (const each of rung.keys()) due.delete(each);
      }
    }),
  );
});

test('an alarm whose time has passed rings at once, and its sleeper may set the next one meanwhile', () => {
  const { alarms, woken, pass } = open((sleeper) =>
    alarms.set(sleeper, woken.length < 3 ? woken.length * 10 : undefined),
  );
  alarms.set(aSleeper(), -5);
  pass(100);
  expect(woken.map(([, atMs]) => atMs)).toEqual([0, 10, 20]);
});

test('when the clock of Redis jumps ahead, a far alarm is at most a minute late', () => {
  const { alarms, time, woken, pass } = open();
  alarms.set(aSleeper(), 3_600_000);
  time.aheadMs = 3_600_000;
  pass(60_000);
  expect(woken).toHaveLength(1);
});

test('after the close nothing rings, and no timer is left', () => {
  const { alarms, timers } = open();
  alarms.set(aSleeper(), 10);
  alarms.close();
  alarms.set(aSleeper(), 5);
  expect(timers.size).toBe(0);
});
