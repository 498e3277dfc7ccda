import { describe, expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { lateEtaError } from '#core/runs/workflow/decide/late-eta.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import { encodeSlot, maxTicks, plainSlot } from '#core/runs/workflow/state/slots.ts';
import { aRunView } from '../../support/runs/run-view.ts';

const createdAtMs = Date.parse('2027-01-01T00:00:00Z');
const planned = (eta: string) => planOf(normalise({ chain: [{ task: 'a' }, { task: 'b', eta }] }));

describe('the `eta` of a task in a Workflow', () => {
  test.each([
    { why: 'may be in the past', eta: '2020-01-01T00:00:00Z' },
    { why: 'may be as late as a run may last', eta: '2028-05-12T00:00:00Z' },
  ])('is accepted up to the maximum duration of a run: it $why', ({ eta }) => {
    expect(lateEtaError(planned(eta), createdAtMs)).toBeUndefined();
  });

  test("is rejected if it is beyond the maximum duration of a run, with the field's path and advice", () => {
    expect(lateEtaError(planned('2099-01-31T09:00:00+01:00'), createdAtMs)).toBe(
      'spec.chain[1].eta: 2099-01-31T08:00:00Z is more than 497 days after the Workflow was created, which is the maximum duration of a run; create the Workflow later',
    );
  });
});

test('a `waitLimit` beyond the maximum duration of a run is capped at that duration, and the resulting failure says so', () => {
  const { plan, state } = aRunView({ wait: 'late', waitLimit: '365d' });
  const waiting = { ...state, slots: encodeSlot(plainSlot('Scheduled', maxTicks - 100)) };
  const at = (nowTicks: number) => evaluate(plan, waiting, { nowTicks, judge: () => 'Holds' });
  expect(at(maxTicks - 1).nextDueTicks).toBe(maxTicks);
  expect(JSON.stringify(at(maxTicks))).toContain("did not arrive within the run's maximum duration of 497 days");
});
