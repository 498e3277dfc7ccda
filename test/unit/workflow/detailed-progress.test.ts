import { expect, test } from 'vitest';
import type { AttemptReport } from '#core/runs/workflow/decide/observation.ts';
import { detailedProgress } from '#core/runs/workflow/status/status.ts';
import { summarise } from '#core/runs/workflow/status/summary.ts';
import { aRunView } from '../../support/runs/run-view.ts';

const identity = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', run48: 'aaaaaaaabbbb', round: 0, roundsAt: [] };
const report = (done?: number, total?: number, attempt = 0): AttemptReport => ({
  state: 'PROGRESS',
  attempt,
  ...(done === undefined ? {} : { done }),
  ...(total === undefined ? {} : { total }),
});

test.each([
  { why: 'one task gives its own progress', reports: [report(40, 100)], shows: '1/4 40%' },
  { why: 'several tasks give their mean', reports: [report(1, 2), report(10, 10)], shows: '1/4 75%' },
  { why: 'a state without numbers gives none', reports: [report()], shows: undefined },
  { why: 'a report without a positive total gives none', reports: [report(3, 0)], shows: undefined },
  { why: 'progress never exceeds the total', reports: [report(12, 10)], shows: '1/4 100%' },
  { why: 'a report of an earlier attempt gives none', reports: [report(1, 2, 3)], shows: undefined },
])(
  'the progress percentage of a run comes from the progress that its running tasks report: $why',
  ({ reports, shows }) => {
    const spec = { group: [{ task: 'a' }, { task: 'b' }, { task: 'c' }, { task: 'd' }] };
    const view = aRunView(spec, {
      a: [{ state: 'Running' }],
      b: [{ state: 'Running' }],
      c: [{ state: 'Succeeded', kept: '1' }],
    });
    const told = new Map(reports.map((each, index) => [index + 1, each]));
    expect(detailedProgress(summarise(identity, view, told), view, told)).toBe(shows);
  },
);

test('the progress percentage of a run includes the tasks of a `map`, but not callbacks or errbacks', () => {
  const view = aRunView(
    { map: { task: 'm', range: 3 }, finally: [{ task: 'clean' }] },
    {
      m: [
        { member: 0, state: 'Running' },
        { member: 2, state: 'Running' },
      ],
      clean: [{ state: 'Running' }],
    },
  );
  const { base, width } = view.state.maps.get(0) ?? { base: 0, width: 0 };
  const clean = view.plan.steps.findIndex(({ role }) => role !== 'Member');
  const told = new Map([
    [base, report(1, 10)],
    [base + 2 * width, report(5, 10)],
    [clean, report(10, 10)],
  ]);
  expect(detailedProgress(summarise(identity, view, told), view, told)).toBe('0/3 30%');
});
