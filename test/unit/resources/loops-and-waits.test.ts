import { describe, expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { numberedElements, graphOf } from '#core/runs/canvas/graph-element.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';

const task = { task: 'a' };
const repeat = { body: task, maxTimes: 2 };

describe('a Workflow spec with an invalid `repeat` or `wait` step', () => {
  test.each([
    { spec: { repeat: { body: task } }, says: 'spec.repeat: has no maxTimes' },
    { spec: { repeat: { maxTimes: 2 } }, says: 'spec.repeat: has no body' },
    { spec: { repeat: { ...repeat, maxTimes: 10_001 } }, says: 'spec.repeat.maxTimes: must be at most 10000' },
    { spec: { repeat: { ...repeat, untill: 'true' } }, says: 'did you mean until?' },
    { spec: { repeat: { ...repeat, until: 'steps.b.result' } }, says: 'spec.repeat.until: refers to "b"' },
    { spec: { repeat: { ...repeat, body: { ...task, when: 'result' } } }, says: 'receives no result' },
    {
      spec: { repeat: { body: { map: { ...task, range: 400 } }, maxTimes: 5_000 } },
      says: 'spec.repeat.maxTimes: with 5000 passes',
    },
    {
      spec: { map: { ...task, range: 100_000 }, retry: { maxRetries: 19 } },
      says: 'spec.retry.maxRetries: with 20 passes',
    },
    {
      spec: { map: { range: 3_000, each: { repeat: { ...repeat, maxTimes: 360 } } } },
      says: 'spec.map.each.repeat.maxTimes: with 360 passes',
    },
    { spec: { map: { range: 100_000, each: { repeat } } }, says: 'more than 250000 members' },
    {
      spec: { chain: [], retry: { escalateTo: 'q' } },
      says: 'spec.retry.escalateTo: is valid only in the retry of a task',
    },
    { spec: { chain: [], retry: { when: 'nope' } }, says: 'spec.retry.when:' },
    {
      spec: { ...task, link: [{ chain: [task], retry: {} }] },
      says: 'spec.link[0].retry: is valid only on a task within',
    },
    { spec: { ...task, link: [{ chain: [{ wait: 'a' }] }] }, says: 'wait: is not supported within link' },
    { spec: { ...task, link: [{ repeat }] }, says: 'spec.link[0].repeat: unknown field' },
    { spec: { chain: [{ wait: 'a' }, { wait: 'a' }] }, says: 'which spec.chain[0] already waits for' },
    { spec: { wait: 'a b' }, says: 'is not a valid signal name' },
    { spec: { wait: 'a', enum: [1] }, says: 'spec.enum: needs type' },
    { spec: { wait: 'a', type: 'string', enum: [1] }, says: 'spec.enum[0]: must be text' },
    { spec: { wait: 'a', queue: 'q' }, says: 'spec.queue: is valid only on a task' },
    { spec: { ...task, groups: ['g'] }, says: 'spec.groups: is valid only next to wait' },
    {
      spec: { chain: [{ ...task, name: 'a', finally: [{ ...task, args: [{ $result: 'a' }] }] }] },
      says: 'may not have finished',
    },
  ])('is refused with the message $says', ({ spec, says }) => {
    const parsed = parseWorkflowSpec(spec);
    expect(parsed.ok ? '' : parsed.error.map(({ path, message }) => `${path}: ${message}`).join('; ')).toContain(says);
  });
});

test.each([
  { range: 400, each: { repeat: { ...repeat, maxTimes: 360 } } },
  { range: 20_000, each: { chain: [task, task, task], retry: { maxRetries: 3 } } },
])(
  "a `map` with $range items that each loop or retry is valid, because repetitions do not count towards a Workflow's size limit",
  (map) => {
    expect(parseWorkflowSpec({ map }).ok).toBe(true);
  },
);

test('the displayed graph of a Workflow numbers loops and `finally` tasks in the same order as its execution plan', () => {
  const around = { retry: {}, finally: [{ task: 'clean' }], link: [{ task: 'linked' }] };
  const chain = [
    { repeat, ...around },
    { map: { ...task, range: 2 }, ...around },
    { wait: 'a', ...around },
    { ...task, ...around },
  ];
  const parsed = parseWorkflowSpec({ chain, ...around });
  if (!parsed.ok) throw new Error(parsed.error[0]?.message);
  const planned = planOf(normalise(parsed.value)).steps.map(({ path }) =>
    path.replace(/\.(retry|repeat\.until|map)$/, ''),
  );
  expect(numberedElements(graphOf(parsed.value)).map(({ path }) => path)).toEqual(planned);
});
