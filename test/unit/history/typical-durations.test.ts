import { expect, test } from 'vitest';
import {
  hasStepsOf,
  mayHaveSameSteps,
  typicalDurationOf,
  type TimedRun,
} from '#core/runs/history/typical-durations.ts';

const step = (at: number, more = {}) => ({ path: `spec.chain[${at}]`, task: 'a', seconds: 1, ...more });
const plain: TimedRun = { state: 'Succeeded', total: 2, tasks: ['a'], queues: ['q'], steps: [step(0), step(1)] };
const map = (members: number) => ({ total: members, steps: [step(0, { members })] });
const hundred = (from: number) => ({ steps: Array.from({ length: 100 }, (_, at) => step(from + at)) });

test.each<[string, boolean, Partial<TimedRun>, Partial<TimedRun>]>([
  ['the same steps', true, {}, {}],
  ['another task', false, {}, { tasks: ['a', 'b'] }],
  ['another queue', false, {}, { queues: ['gpu'] }],
  ['more steps', false, {}, { total: 3 }],
  ['a step in another position', false, {}, { steps: [step(0), step(2)] }],
  ['steps that this run did not reach', true, { state: 'Failed', total: 1, steps: [step(0)] }, {}],
  ['a map of a similar size', true, map(100), map(150)],
  ['a much larger map', false, map(100), map(201)],
  ['a much smaller map', false, map(100), map(49)],
  ['other ones kept of very many steps', true, hundred(0), hundred(50)],
])(
  "a step's typical duration is computed only from earlier runs of the same steps (earlier run with %s, included: %s)",
  (_, isCompared, own, others) => {
    const run = { ...plain, ...own };
    const other = { ...plain, ...others };
    expect(mayHaveSameSteps(run, other) && hasStepsOf(run, other)).toBe(isCompared);
  },
);

test('one slow run does not change the typical duration that is shown for a workflow step', () => {
  const runs = [900, 9, 10].map((seconds) => ({ ...plain, steps: [step(0, { seconds })] }));
  expect(typicalDurationOf(step(0), runs)).toEqual({ usual: 10, shortest: 9, longest: 900 });
  expect(typicalDurationOf(step(1), runs)).toBeUndefined();
});

test("runs that took a step's result from the cache do not change the step's typical duration", () => {
  const runs = [{ seconds: 60 }, { seconds: 0, cached: 1 }].map((more) => ({ ...plain, steps: [step(0, more)] }));
  expect(typicalDurationOf(step(0), runs)).toEqual({ usual: 60, shortest: 60, longest: 60 });
});
