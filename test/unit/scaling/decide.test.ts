import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decideReplicas, type ScalingHistory, type ScalingSpec } from '#core/pools/scaling/decide-replicas.ts';

const spec = {
  kind: 'Auto',
  minReplicas: 0,
  maxReplicas: 10,
  slotsPerReplica: 2,
  tasksPerSlot: 5,
  scaleDownDelayMs: 60_000,
} as const satisfies ScalingSpec;

const now = 1_000_000;

/** Nothing but `wanted` was asked for within the delay. */
function wantedUntil(wanted: number, untilMs: number): ScalingHistory {
  return [
    { wanted, untilMs },
    { wanted: 0, untilMs: now },
  ];
}

function demand(waiting: number, held = 0, inFlight = 0) {
  return { waiting, held, inFlight };
}

describe("the number of a pool's pods under the default autoscaling policy", () => {
  test.each([
    {
      why: 'is zero without work',
      seen: { demand: demand(0), replicas: 0 },
      want: { replicas: 0, reason: 'NoDemand' },
    },
    {
      why: 'is one for a single task',
      seen: { demand: demand(1), replicas: 0 },
      want: { replicas: 1, reason: 'Demand' },
    },
    {
      why: 'is one for as many tasks as one pod may take',
      seen: { demand: demand(10), replicas: 0 },
      want: { replicas: 1 },
    },
    { why: 'is one more for one task more', seen: { demand: demand(11), replicas: 1 }, want: { replicas: 2 } },
    { why: 'counts held tasks as work', seen: { demand: demand(0, 35), replicas: 0 }, want: { replicas: 4 } },
    { why: 'counts running tasks as work', seen: { demand: demand(5, 5, 11), replicas: 1 }, want: { replicas: 3 } },
    {
      why: 'counts a pod as full in which a task has to run alone',
      seen: { demand: demand(7, 0, 1), closedSlots: 1, replicas: 1 },
      want: { replicas: 2 },
    },
    { why: 'goes up in one step', seen: { demand: demand(95), replicas: 1 }, want: { replicas: 10 } },
    {
      why: 'stops at the upper bound',
      seen: { demand: demand(101), replicas: 1 },
      want: { replicas: 10, reason: 'MaxReplicas', limit: 'TooManyReplicas' },
    },
    {
      why: 'stays while depth is unknown',
      seen: { replicas: 4 },
      want: { replicas: 4, reason: 'UnknownDepth', limit: 'UnknownDepth' },
    },
    {
      why: 'stays at zero while depth is unknown',
      seen: { replicas: 0 },
      want: { replicas: 0, reason: 'UnknownDepth' },
    },
    {
      why: 'grows for the known work while the depth of another queue is unknown',
      seen: { partialDemand: demand(1), replicas: 0 },
      want: { replicas: 1, reason: 'Demand', limit: 'UnknownDepth' },
    },
    {
      why: 'does not shrink to the known work while the depth of another queue is unknown',
      seen: { partialDemand: demand(1), replicas: 4 },
      want: { replicas: 4, reason: 'UnknownDepth', limit: 'UnknownDepth' },
    },
    { why: 'comes below a lowered bound even while depth is unknown', seen: { replicas: 40 }, want: { replicas: 10 } },
    {
      why: 'goes down only after the delay when the past is not known',
      seen: { demand: demand(0), replicas: 4 },
      want: { replicas: 4, reason: 'ScaleDownDelay', recheckAtMs: now + 60_000 },
    },
  ])("follows the number of waiting and running tasks, up to the pool's maximum: it $why", ({ seen, want }) => {
    expect(decideReplicas(spec, seen, undefined, now)).toMatchObject(want);
  });

  test('stays at one after the last task until `idleTimeout` has passed', () => {
    const slow = { ...spec, idleTimeoutMs: 600_000 };
    const busy = decideReplicas(slow, { demand: demand(25), replicas: 3, asked: 3 }, [], now);
    const soon = decideReplicas(slow, { demand: demand(0), replicas: 3, asked: 3 }, busy.history, now + 1_000);
    expect([busy.replicas, soon.replicas, soon.reason]).toEqual([3, 3, 'ScaleDownDelay']);
    const later = decideReplicas(slow, { demand: demand(0), replicas: 3, asked: 3 }, soon.history, now + 70_000);
    expect(later).toMatchObject({ replicas: 1, reason: 'IdleTimeout', recheckAtMs: now + 601_000 });
    const atEnd = decideReplicas(slow, { demand: demand(0), replicas: 1, asked: 1 }, later.history, now + 602_000);
    expect(atEnd).toMatchObject({ replicas: 0, reason: 'NoDemand' });
  });

  test.each([
    {
      why: 'stays while a lull is shorter than the delay',
      untilMs: now - 59_999,
      want: { replicas: 4, reason: 'ScaleDownDelay', recheckAtMs: now + 1 },
    },
    {
      why: 'goes down once a lull was as long as the delay',
      untilMs: now - 60_000,
      want: { replicas: 0, reason: 'NoDemand' },
    },
  ])('falls only after the pool has been idle for the whole scale-down delay: it $why', ({ untilMs, want }) => {
    expect(decideReplicas(spec, { demand: demand(0), replicas: 4 }, wantedUntil(4, untilMs), now)).toMatchObject(want);
  });

  test.each([
    {
      why: 'stays for the delay after somebody else raised it',
      asked: 1,
      want: { replicas: 4, reason: 'ScaleDownDelay' },
    },
    {
      why: 'goes down at once from a number that the policy raised itself',
      asked: 4,
      want: { replicas: 0, reason: 'NoDemand' },
    },
    { why: 'goes down at once where somebody else lowered it', asked: 6, want: { replicas: 0 } },
  ])(
    'is held for a new scale-down delay only if somebody other than the autoscaler raised it: it $why',
    ({ asked, want }) => {
      const seen = { demand: demand(0), replicas: 4, asked };
      const verdict = decideReplicas(spec, seen, [{ wanted: 0, untilMs: now - 1 }], now);
      expect(verdict).toMatchObject(want);
      // Once: what was kept for the delay goes after it, though it is still more than was ever wanted.
      const later = decideReplicas(
        spec,
        { ...seen, asked: verdict.replicas, replicas: verdict.replicas },
        verdict.history,
        now + 60_000,
      );
      expect(later.replicas).toBe(0);
    },
  );

  test('stays unchanged for a second after the work has ended, even if the spec sets the scale-down delay to zero', () => {
    const hasty = { ...spec, scaleDownDelayMs: 0 };
    const idle = { demand: demand(0), replicas: 4 };
    expect(decideReplicas(hasty, idle, wantedUntil(4, now - 999), now)).toMatchObject({
      replicas: 4,
      recheckAtMs: now + 1,
    });
    expect(decideReplicas(hasty, idle, wantedUntil(4, now - 1_000), now)).toMatchObject({ replicas: 0 });
  });

  test('does not fall below `minReplicas`', () => {
    const verdict = decideReplicas({ ...spec, minReplicas: 2 }, { demand: demand(0), replicas: 2 }, [], now);
    expect(verdict).toMatchObject({ replicas: 2, reason: 'MinReplicas', limit: 'TooFewReplicas' });
  });

  test('equals a fixed number in the spec, whether or not the queue depth is known', () => {
    expect(decideReplicas({ kind: 'Fixed', replicas: 3 }, { replicas: 1 }, undefined, now)).toMatchObject({
      replicas: 3,
      reason: 'Fixed',
    });
  });

  test('falls to the highest number that was needed within the scale-down delay, not to zero at once', () => {
    const calls = [
      { atMs: 0, waiting: 80, want: 8 },
      { atMs: 10_000, waiting: 30, want: 8 },
      { atMs: 69_999, waiting: 0, want: 8 },
      { atMs: 70_000, waiting: 0, want: 3 },
      { atMs: 129_998, waiting: 0, want: 3 },
      { atMs: 129_999, waiting: 0, want: 0 },
    ];
    let history: ScalingHistory | undefined;
    let replicas = 0;
    for (const { atMs, waiting, want } of calls) {
      const verdict = decideReplicas(spec, { demand: demand(waiting), replicas }, history, atMs);
      ({ history, replicas } = verdict);
      expect([atMs, replicas]).toEqual([atMs, want]);
    }
  });

  test("is always enough for the waiting tasks, up to the pool's maximum, for any random sequence of queue depths", async () => {
    const steps = fc.array(fc.record({ afterMs: fc.nat(90_000), waiting: fc.option(fc.nat(150)) }), { maxLength: 60 });
    await fc.assert(
      fc.property(steps, (moves) => {
        let history: ScalingHistory | undefined;
        let replicas = 0;
        let atMs = 0;
        for (const { afterMs, waiting } of moves) {
          atMs += afterMs;
          const seen = waiting === null ? { replicas } : { demand: demand(waiting), replicas };
          ({ history, replicas } = decideReplicas(spec, seen, history, atMs));
          expect(replicas).toBeGreaterThanOrEqual(Math.min(10, Math.ceil((waiting ?? 0) / 10)));
          expect(replicas).toBeLessThanOrEqual(10);
          expect(history.length).toBeLessThanOrEqual(12);
        }
      }),
    );
  });
});
