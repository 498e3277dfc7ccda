import { describe, expect, test } from 'vitest';
import {
  comparablePastTimes,
  expectedSeconds,
  parsePastTimes,
  pastTimesOf,
  lastMilestoneOf,
  type PastTimes,
  type ReachedMilestone,
} from '#core/runs/history/expected-end.ts';
import { milestonesOf, shapeOf } from '#core/runs/history/run-shape.ts';
import { stepDurations } from '#core/runs/history/step-durations.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { aRunView, type MemberState } from '../../support/runs/run-view.ts';

const at = (seconds: number, member = 0): MemberState => ({
  state: 'Succeeded',
  kept: '1',
  atTicks: seconds * 100,
  member,
});

function aRun(spec: object, became: Readonly<Record<string, readonly MemberState[]>>) {
  const view = aRunView(spec, became);
  return { view, times: new TaskTimes(view.plan, view.state, []) };
}

describe('the estimated end time of a workflow run', () => {
  const run = (seconds: number, load: number): PastTimes => ({ seconds, ends: { 1: load } });

  const rows: readonly [
    string,
    readonly PastTimes[],
    { reached?: ReachedMilestone; now: number; end: number | undefined },
  ][] = [
    ['nothing is known of earlier runs', [], { now: 5, end: undefined }],
    ['it has just begun: after the middle time', [run(60, 10), run(90, 10), run(70, 10)], { now: 0, end: 70 }],
    ['its first step took longer', [run(60, 10)], { reached: { step: 1, seconds: 40 }, now: 41, end: 90 }],
    ['only the slowest run took that long', [run(60, 10), run(600, 10)], { now: 70, end: 600 }],
    ['it takes longer than every earlier run', [run(60, 10), run(90, 10)], { now: 91, end: undefined }],
    [
      'earlier runs did not reach its last step',
      [{ seconds: 60, ends: {} }],
      { reached: { step: 1, seconds: 5 }, now: 5, end: undefined },
    ],
  ];
  test.each(rows)(
    'is derived from the durations of earlier runs, or left unknown (case: %s)',
    (_when, past, { reached, now, end }) => {
      expect(expectedSeconds(past, reached, now)).toBe(end);
    },
  );

  test('is computed from the step times that an earlier successful run recorded', () => {
    const spec = { chain: [{ task: 'load' }, { task: 'train' }], finally: [{ task: 'clean' }] };
    const ended = aRun(spec, { load: [at(10)], train: [at(50)], clean: [at(52)] });
    const past = pastTimesOf(ended.view, ended.times);
    expect(past).toEqual({ seconds: 52, ends: { 1: 10, 2: 50 } });
    const next = aRun(spec, { load: [at(20)], train: [{ state: 'Running', atTicks: 2_100 }] });
    const reached = lastMilestoneOf(next.view, next.times);
    expect(reached).toEqual({ step: 1, seconds: 20 });
    expect(expectedSeconds([past], reached, 30)).toBe(62);
  });
});

test('the duration of a step whose result came from the cache is not used to estimate when later workflow runs will end', () => {
  const cache = { ttl: '1h' };
  const spec = { chain: [{ map: { task: 'embed', range: 2, cache } }, { task: 'index' }] };
  const ended = aRun(spec, { embed: [{ ...at(0), cached: true }, at(1, 1)], index: [at(6)] });
  const past = [parsePastTimes(JSON.stringify(pastTimesOf(ended.view, ended.times))) ?? expect.fail()];
  expect(expectedSeconds(comparablePastTimes(aRun(spec, {}).view, past), undefined, 0)).toBeUndefined();
  const { view, times } = aRun(spec, { embed: [at(500), at(600, 1)] });
  expect(expectedSeconds(comparablePastTimes(view, past), lastMilestoneOf(view, times), 600)).toBe(605);
  expect(stepDurations(ended.view, ended.times).map(({ cached }) => cached)).toEqual([1, undefined]);
});

describe("when a workflow run's end time is estimated from earlier runs", () => {
  const shape = (spec: object): string | undefined => shapeOf(aRunView(spec).plan);

  test('runs are comparable if they have the same tasks and queues, whatever their arguments', () => {
    const one = shape({
      chain: [
        { task: 'a', args: [1] },
        { task: 'b', queue: 'gpu' },
      ],
    });
    expect(
      shape({
        chain: [
          { task: 'a', args: ['x'], name: 'first' },
          { task: 'b', queue: 'gpu' },
        ],
      }),
    ).toBe(one);
    expect(shape({ chain: [{ task: 'a' }, { task: 'b' }] })).not.toBe(one);
    expect(shape({ group: [{ task: 'a' }, { task: 'b', queue: 'gpu' }] })).not.toBe(one);
  });

  test('a run whose map has 1,000 items is comparable to one with 1,100 items, but not to one with 100', () => {
    const map = (range: number): object => ({ map: { task: 'm', range } });
    expect(shape(map(1_000))).toBe(shape(map(1_100)));
    expect(shape(map(1_000))).not.toBe(shape(map(100)));
  });

  test('the times of only 24 steps of a run are recorded, even in a chain of 500', () => {
    const { plan } = aRunView({ chain: Array.from({ length: 500 }, () => ({ task: 'a' })) });
    expect(new Set(milestonesOf(plan)).size).toBe(24);
  });
});

test('a workflow step that succeeds at the very start of its run is recorded with a duration of 0 s', () => {
  const { view, times } = aRun({ task: 'a' }, { a: [at(0)] });
  expect(stepDurations(view, times)).toEqual([{ path: 'spec', task: 'a', seconds: 0 }]);
});

test("a workflow step's duration is measured from when the step became ready to start, and a whole map counts as one step", () => {
  const spec = { chain: [{ map: { task: 'm', range: 3 } }, { task: 'sum', name: 'total' }] };
  const { view, times } = aRun(spec, { m: [at(1), at(9, 1), at(4, 2)], sum: [at(12)] });
  expect(stepDurations(view, times)).toEqual([
    { path: 'spec.chain[0]', task: 'm', members: 3, seconds: 9 },
    { path: 'spec.chain[1]', name: 'total', task: 'sum', seconds: 3 },
  ]);
});

test.each([
  ['{"seconds":5.5,"ends":{"1":2}}', { seconds: 5.5, ends: { 1: 2 } }],
  // No date is so late. The status of a run could not be written any more.
  ['{"seconds":1e300,"ends":{}}', undefined],
  ['{"seconds":5}', undefined],
  ['{"seconds":5,"ends":null}', undefined],
  ['null', undefined],
  ['', undefined],
])('the stored step times of an earlier workflow run are used only if they are valid: %s', (text, times) => {
  expect(parsePastTimes(text)).toEqual(times);
});
