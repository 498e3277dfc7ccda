import { describe, expect, test } from 'vitest';
import { newRoundSlots, nextRoundAt } from '#core/runs/workflow/recovery/new-round.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { aRunView, type MemberState, type RunViewOptions } from '../../support/runs/run-view.ts';

const ok: MemberState = { state: 'Succeeded', kept: '1' };
const bad: MemberState = { state: 'Failed' };
const t = (task: string, given: object = {}) => ({ task, ...given });

/** Names of the tasks that wait again, each with its member where it is one of a map. */
function renewed(
  spec: object,
  became: Readonly<Record<string, readonly MemberState[]>>,
  options: RunViewOptions = {},
): readonly string[] {
  const view = aRunView(spec, became, options);
  const slots = newRoundSlots(view);
  const names: string[] = [];
  forEachTaskSlot(view.plan, view.state.maps, (step, member, at) => {
    const before = slotStateAt(view.state.slots, at);
    if (before === 'Waiting' || slotStateAt(slots, at) !== 'Waiting') return;
    names.push(step.map === -1 ? step.task : `${step.task} ${member}`);
  });
  return names;
}

describe('retrying a run with `retryFailed`', () => {
  test.each([
    {
      why: 'the task that failed, and not those that succeeded before it',
      spec: { chain: [t('a'), t('b'), t('c')] },
      became: { a: [ok], b: [bad] },
      want: ['b'],
    },
    {
      why: 'tasks that were lost or cancelled',
      spec: { group: [t('a'), t('b'), t('c')] },
      became: { a: [{ state: 'Lost' }], b: [{ state: 'Cancelled' }], c: [ok] },
      want: ['a', 'b'],
    },
    {
      why: 'no task whose failure was tolerated',
      spec: { group: [t('a', { onFailure: 'Continue' }), t('b')] },
      became: { a: [{ state: 'Continued' }], b: [bad] },
      want: ['b'],
    },
    {
      why: 'the handlers of steps that run again, and no others',
      spec: { chain: [t('a', { link: [t('la')] }), t('b', { linkError: [t('eb')] })], linkError: [t('e')] },
      became: { a: [ok], la: [ok], b: [bad], eb: [ok], e: [ok] },
      want: ['b', 'eb', 'e'],
    },
    {
      why: 'finally, always',
      spec: { task: 'a', finally: [t('f')] },
      became: { a: [bad], f: [ok] },
      want: ['a', 'f'],
    },
    {
      why: 'the failed members of a map',
      spec: { map: { task: 'a', range: 3 } },
      became: { a: [ok, { ...bad, member: 1 }, { ...ok, member: 2 }] },
      want: ['a 1'],
    },
  ])(
    'runs only the unsuccessful tasks and their callbacks, errbacks and `finally` tasks again: it resets $why',
    ({ spec, became, want }) => {
      expect(renewed(spec, became as Readonly<Record<string, readonly MemberState[]>>)).toEqual(want);
    },
  );
});

describe('when a run is retried, a group with `onFailure: Continue` that has failed and cancelled tasks', () => {
  const spec = { chain: [{ group: [t('a'), { group: [t('b'), t('c')], onFailure: 'Continue' }] }, t('d')] };
  const became = { a: [ok], b: [bad], c: [{ state: 'Cancelled' as const, kept: '{}' }] };

  test('runs again if the run was cancelled', () => {
    expect(renewed(spec, became, { cancelled: 'Cancelled' })).toEqual(['b', 'c']);
  });

  test('does not run again if the run was not cancelled, because the steps after it went on', () => {
    expect(renewed(spec, { ...became, d: [bad] })).toEqual(['d']);
  });
});

test.each([
  { why: 'a tick after now', roundsAt: [], nowTicks: 7, want: 8 },
  { why: 'a tick after the latest recorded time if the clock was set back', roundsAt: [3, 9], nowTicks: 7, want: 10 },
])(
  "the recorded start time of a run's retry is later than both the clock and all earlier retries: it is $why",
  ({ roundsAt, nowTicks, want }) => {
    expect(nextRoundAt({ roundsAt }, nowTicks)).toBe(want);
  },
);
