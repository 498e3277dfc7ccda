import { expect, test } from 'vitest';
import { NonReportingWorkers } from '#operator/compat/non-reporting-workers.ts';

/** What each look finds, ten seconds apart. `undefined` stands for a pod of which the record has notes. */
function looksAt(endedSoFar: readonly (number | undefined)[]): readonly (number | undefined)[] {
  const mute = new NonReportingWorkers();
  return endedSoFar.map((ended, at) => {
    const leases =
      ended === undefined ? [] : [{ podUid: 'u', slots: 1, busy: 0, done: { ended, workedMs: 0, running: 0 } }];
    return mute.check(leases, at * 10_000);
  });
}

test("the operator reports once that a worker finishes tasks without sending Arpeggio's task events", () => {
  expect(looksAt([0, 1, 1, 1, 1, 1, 1])).toEqual([
    undefined,
    undefined,
    undefined,
    10_000,
    undefined,
    undefined,
    undefined,
  ]);
});

test('a worker that is idle, or whose task events arrive, is not flagged for missing task events', () => {
  expect([...looksAt([3, 3, 3, 3]), ...looksAt([0, 1, undefined, undefined])].filter(Boolean)).toEqual([]);
});
