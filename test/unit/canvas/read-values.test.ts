import { expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { tasksReadByOperator } from '#core/runs/canvas/read-values.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';

const a = { task: 'a' };
const each = { task: 'each' };

test.each([
  { why: 'a plain chain', spec: { chain: [a, { task: 'b' }] }, want: [] },
  { why: 'a map over one result', spec: { chain: [a, { map: { each } }] }, want: ['a'] },
  { why: 'a map over a group', spec: { chain: [{ group: [a, a] }, { map: { each } }] }, want: [] },
  {
    why: 'a map that unpacks the results of a group',
    spec: { chain: [{ group: [a, a] }, { map: { each, unpack: true } }] },
    want: ['a', 'a'],
  },
  { why: 'a condition on the input', spec: { chain: [a, { task: 'b', when: 'result > 1' }] }, want: ['a'] },
  {
    why: 'a map behind an element that may be passed over',
    spec: { chain: [a, { task: 'b', when: 'run.name == "x"' }, { map: { each } }] },
    want: ['a', 'b'],
  },
  {
    why: 'a condition on a named result, and none on a state',
    spec: {
      chain: [
        { task: 'a', name: 'one' },
        { task: 'b', name: 'two' },
        { task: 'c', when: 'steps.one.result == 1 && steps.two.state == "Succeeded"' },
      ],
    },
    want: ['a'],
  },
  {
    why: 'a map in chunks, whose lists are joined',
    spec: { map: { ...each, over: [1, 2, 3], chunk: 2 } },
    want: ['each'],
  },
])(
  'the operator fetches only the task results that it needs to decide what runs next: in $why, those of the tasks $want',
  ({ spec, want }) => {
    const parsed = parseWorkflowSpec(spec);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
    const plan = planOf(normalise(parsed.value));
    const names = [...tasksReadByOperator(plan)]
      .toSorted((one, other) => one - other)
      .map((index) => {
        const step = plan.steps[index];
        return step?.kind === 'Task' ? step.task : '';
      });
    expect(names).toEqual(want);
  },
);
