import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  recordFlowReading,
  ratesOf,
  formatRate,
  oldestWaitingSince,
  type QueueFlow,
} from '#core/queues/traffic/queue-flow.ts';

const readEveryMs = 250;

/** Reads a queue every 250 ms while `act` changes it. */
function watch(readings: number, act: (at: number) => { waiting: number; taken: number }): QueueFlow | undefined {
  let flow: QueueFlow | undefined;
  for (let at = 0; at < readings; at += 1) flow = recordFlowReading(flow, { atMs: at * readEveryMs, ...act(at) });
  return flow;
}

const seen = (readings: number, act: (at: number) => { waiting: number; taken: number }): QueueFlow => {
  const flow = watch(readings, act);
  if (flow === undefined) throw new Error('nothing was read');
  return flow;
};

describe('the estimated age of the oldest waiting task in a queue', () => {
  test('is close to the truth for a queue that workers empty in order, even after an hour', () => {
    // Two tasks a second come, one is taken: after an hour, the oldest one came half an hour ago.
    const flow = seen(3600 * 4, (at) => ({
      waiting: Math.floor(at / 2) - Math.floor(at / 4),
      taken: Math.floor(at / 4),
    }));
    const waitMs = 3600_000 - (oldestWaitingSince(flow) ?? 0);
    expect(waitMs).toBeLessThanOrEqual(1800_000);
    expect(waitMs).toBeGreaterThan(1760_000);
  });

  test('is never overstated, whichever tasks are served first', async () => {
    const step = fc.record({ come: fc.nat(3), go: fc.nat(3), which: fc.nat() });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 3, maxLength: 400 }), fc.nat(5), (steps, before) => {
        const cameAtMs: number[] = Array.from({ length: before }, () => -1);
        let taken = 0;
        let flow: QueueFlow | undefined;
        steps.forEach(({ come, go, which }, at) => {
          const atMs = at * readEveryMs;
          for (let n = 0; n < come; n += 1) cameAtMs.push(atMs);
          for (let n = 0; n < go && cameAtMs.length > 0; n += 1) {
            cameAtMs.splice(which % cameAtMs.length, 1);
            taken += 1;
          }
          flow = recordFlowReading(flow, { atMs, waiting: cameAtMs.length, taken });
          const since = oldestWaitingSince(flow);
          if (since !== undefined) expect(since).toBeGreaterThanOrEqual(Math.min(...cameAtMs));
        });
      }),
    );
  });

  test('is unknown when no task waits', () => {
    expect(oldestWaitingSince(seen(40, (at) => ({ waiting: 0, taken: at })))).toBeUndefined();
  });

  test('starts from zero for tasks that arrive after the queue was purged', () => {
    const flow = seen(400, (at) => ({ waiting: at < 100 ? 50 : at < 300 ? 0 : 5, taken: 0 }));
    expect(oldestWaitingSince(flow)).toBeGreaterThanOrEqual(300 * readEveryMs);
    expect(oldestWaitingSince(flow)).toBeLessThanOrEqual(306 * readEveryMs);
  });
});

describe('the measured rates at which tasks enter and leave a queue', () => {
  test('cover the last minute', () => {
    const flow = seen(4 * 300, (at) => ({ waiting: at * 3, taken: Math.max(0, at - 800) }));
    expect(ratesOf(flow)?.out).toBeCloseTo(4, 1);
    expect(ratesOf(flow)?.in).toBeCloseTo(16, 0);
  });

  test('stay correct if workers report late which tasks they took, or if a task is counted twice while it is sent', () => {
    const flow = seen(4 * 120, (at) => ({ waiting: 100 + (at % 7 === 0 ? 20 : 0), taken: Math.floor(at / 8) * 8 }));
    expect(ratesOf(flow)?.out).toBeCloseTo(4, 0);
    expect(ratesOf(flow)?.in).toBeCloseTo(4, 0);
  });

  test('respond at once for a queue that was idle for an hour', () => {
    const flow = seen(4 * 3630, (at) => ({ waiting: 0, taken: Math.max(0, at - 4 * 3600) }));
    expect(ratesOf(flow)?.out).toBeCloseTo(2, 1);
    expect(ratesOf(flow)?.in).toBeCloseTo(2, 0);
  });

  test('are unknown at first, and 0 when nothing happens', () => {
    const still = (): { waiting: number; taken: number } => ({ waiting: 3, taken: 9 });
    expect(ratesOf(seen(20, still))).toBeUndefined();
    expect(ratesOf(seen(60, still))).toEqual({ in: 0, out: 0 });
  });

  test.each([
    [0, '0/m'],
    [0.1, '6/m'],
    [1.5, '90/m'],
    [12.34, '12/s'],
    [3440, '3400/s'],
  ])('are shown in a readable unit: %d a second as %s', (perSecond, text) => expect(formatRate(perSecond)).toBe(text));
});
