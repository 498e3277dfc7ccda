import { expect, test } from 'vitest';
import { emptyCharge } from '#core/reports/cost/charges.ts';
import {
  packRunCost,
  runCostFromStatus,
  showRunCost,
  unpackRunCost,
  withCharges,
} from '#core/reports/cost/run-cost.ts';
import { stopDeadlineOf } from '#core/reports/why/runs/interruptions.ts';

test.for([
  { graceSeconds: 75, deadline: '2027-01-01T09:59:45Z' },
  { graceSeconds: 30, deadline: '2027-01-01T10:00:00Z' },
])(
  "tasks in a terminating pod get the shorter of `drainTimeout` (60 s) and the pod's grace period ($graceSeconds s)",
  (row) => {
    const metadata = { deletionTimestamp: '2027-01-01T10:00:00Z', deletionGracePeriodSeconds: row.graceSeconds };
    const spec = { containers: [{}, { env: [{ name: 'ARPEGGIO_DRAIN_SECONDS', value: '60' }] }] };
    expect(stopDeadlineOf({ metadata, spec })).toBe(row.deadline);
  },
);

test("a run's count of interrupted tasks adds up correctly, even if its usage record was stored by version 0.5.0 without that count", () => {
  const charges = new Map([[2, { ...emptyCharge('', 2, 'train'), interrupted: 1 }]]);
  const first = withCharges(unpackRunCost('[9,0,0,0,1,"load",9,0,0,0]'), charges);
  const second = withCharges(unpackRunCost(packRunCost(first)), charges);
  const { interrupted, steps } = showRunCost(withCharges(runCostFromStatus(showRunCost(second)), charges));
  expect([interrupted, steps?.map((step) => step.interrupted)]).toEqual([3, [undefined, 3]]);
});
