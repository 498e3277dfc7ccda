import { expect, test } from 'vitest';
import { Faults } from '../../tools/simulation/kernel/faults.ts';
import { Aftermath, anyFault, operatorAffectingFaults } from '../../tools/simulation/oracle/aftermath.ts';

type Fault = readonly [kind: string, fromSeconds: number, forSeconds: number];

/** The world at `nowSeconds`, after these faults. */
function after(struck: readonly Fault[], nowSeconds: number): Aftermath {
  let nowMs = 0;
  const faults = new Faults({ seed: 1, strengths: new Map(), nowMs: () => nowMs });
  for (const [nth, [kind, fromSeconds, forSeconds]] of struck.entries()) {
    nowMs = fromSeconds * 1_000;
    faults.record(`${kind}!${nth}`);
    faults.lasts(`${kind}!${nth}`, forSeconds * 1_000);
  }
  return new Aftermath(faults.windows, () => nowSeconds * 1_000);
}

test.for([
  ['RedisOutage', 45],
  ['ApiOutage', 90],
] as const)(
  'the simulation gives the operator time to recover from an outage: a %s from 10 s to 30 s excuses delays until %i s',
  ([kind, lastSeconds]) => {
    const lasts = (seconds: number): boolean => after([[kind, 10, 20]], seconds).isActive(operatorAffectingFaults);
    expect([9, 10, lastSeconds, lastSeconds + 0.001].map(lasts)).toEqual([false, true, true, false]);
  },
);

test("the simulation's invariant checker does not excuse operator delays because a worker is slow", () => {
  expect(after([['WorkerSlow', 10, 20]], 15).isActive(operatorAffectingFaults)).toBe(false);
});

const twoAndOne: readonly Fault[] = [
  ['Slow', 10, 5],
  ['Slow', 25, 0],
  ['Slow', 100, 0],
];

test('the simulation extends the time allowed for recovery from a fault only if a second fault occurs within that time', () => {
  expect([5_000, 12_000].map((fromMs) => after(twoAndOne, 200).overAtMs(anyFault, fromMs))).toEqual([5_000, 40_000]);
});

test.for([
  [41, 8],
  [43, 41],
  [110, 98],
] as const)(
  'the simulation allows for notifications that faults delay: at %i s, only those sent before %i s must have arrived',
  ([nowSeconds, seconds]) => {
    const struck = twoAndOne.filter(([, fromSeconds]) => fromSeconds <= nowSeconds);
    expect(after(struck, nowSeconds).deliveredUpToMs(anyFault, 2_000)).toBe(seconds * 1_000);
  },
);
