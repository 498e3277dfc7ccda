import { describe, expect, test } from 'vitest';
import { parseJson } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan, PlanStep } from '#core/runs/canvas/plan.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

const plan = (spec: WorkflowSpec): Plan => planOf(normalise(spec));
const t = (task: string, given: object = {}) => ({ task, ...given });

/** `path: name or kind`, in the order of the numbers. */
function outline(spec: WorkflowSpec): string[] {
  return plan(spec).steps.map((step) => `${step.path} ${step.kind === 'Task' ? step.task : step.kind}`);
}

function inputs(spec: WorkflowSpec): string[] {
  return plan(spec).steps.map(inputText);
}

function inputText({ index, input }: PlanStep): string {
  if (input.from === 'Nothing') return `${index} from nothing`;
  if (input.from === 'Failure') return `${index} from the failure of ${input.step}`;
  if (input.from === 'Item') return `${index} from an item of ${input.map}`;
  if (input.from === 'Pass') return `${index} from the pass before`;
  if (input.from === 'Steps') return `${index} from ${input.steps.join(' and ')}`;
  return input.from === 'Step' ? `${index} from ${input.step}` : `${index} from the header of ${input.chord}`;
}

describe('normalising a Workflow spec', () => {
  test('fills in the defaults of a task that has only a name', () => {
    expect(normalise({ task: 'add' })).toEqual({
      root: {
        kind: 'Task',
        task: 'add',
        args: [],
        kwargs: '{}',
        immutable: false,
        onFailure: 'Fail',
        link: [],
        linkError: [],
      },
      finally: [],
    });
  });

  test('keeps the spelling of numbers and the order of keys in arguments', () => {
    const spec = parseJson('{"task":"t","args":[1.0,[2e3],-0],"kwargs":{"z":1.50,"a":12345678901234567890}}');
    expect(normalise(spec as WorkflowSpec).root).toMatchObject({
      args: ['1.0', '[2e3]', '-0'],
      kwargs: '{"z":1.50,"a":12345678901234567890}',
    });
  });

  test('gives callbacks and `finally` tasks their own defaults', () => {
    const spec = { task: 'a', queue: 'gpu', link: [t('b', { immutable: true })], finally: [t('c', { args: [1] })] };
    expect(normalise(spec)).toMatchObject({
      root: { queue: 'gpu', link: [{ task: 'b', immutable: true, args: [] }], linkError: [] },
      finally: [{ task: 'c', args: ['1'], link: [] }],
    });
  });
});

describe('the steps of a compiled workflow', () => {
  test('are numbered in this order: a step, its children, its `link`, its `linkError`, and last the `finally` tasks', () => {
    const spec = {
      chain: [
        { group: [t('a', { link: [t('al')], linkError: [t('ae')] }), t('b')], link: [t('gl')] },
        { chord: { header: [t('h0'), t('h1')], body: t('body') }, linkError: [t('ce')] },
      ],
      link: [t('rl')],
      linkError: [t('re')],
      finally: [t('f0'), t('f1')],
    };
    expect(outline(spec)).toEqual([
      'spec Chain',
      'spec.chain[0] Group',
      'spec.chain[0].group[0] a',
      'spec.chain[0].group[0].link[0] al',
      'spec.chain[0].group[0].linkError[0] ae',
      'spec.chain[0].group[1] b',
      'spec.chain[0].link[0] gl',
      'spec.chain[1] Chord',
      'spec.chain[1].chord.header[0] h0',
      'spec.chain[1].chord.header[1] h1',
      'spec.chain[1].chord.body body',
      'spec.chain[1].linkError[0] ce',
      'spec.link[0] rl',
      'spec.linkError[0] re',
      'spec.finally[0] f0',
      'spec.finally[1] f1',
    ]);
    const { steps, finally: last } = plan(spec);
    expect(steps.map(({ index }) => index)).toEqual(steps.map((_, i) => i));
    expect(last).toEqual([14, 15]);
    expect(steps.map(({ role }) => role)).toEqual([
      ...['Member', 'Member', 'Member', 'Link', 'LinkError', 'Member', 'Link', 'Member', 'Member', 'Member', 'Member'],
      ...['LinkError', 'Link', 'LinkError', 'Finally', 'Finally'],
    ]);
    expect(steps.map(({ parent }) => parent)).toEqual([-1, 0, 1, 2, 2, 1, 1, 0, 7, 7, 7, 7, 0, 0, -1, -1]);
    expect(steps[1]).toMatchObject({ members: [2, 5], links: [6], linkErrors: [] });
    expect(steps[7]).toMatchObject({ header: [8, 9], body: 10, linkErrors: [11] });
  });
});

describe('the workflow compiler', () => {
  test.each<{ why: string; spec: WorkflowSpec; want: string[] }>([
    { why: 'nothing into the root', spec: t('a'), want: ['0 from nothing'] },
    {
      why: "the previous step's result along a chain",
      spec: { chain: [t('a'), t('b')] },
      want: ['0 from nothing', '1 from nothing', '2 from 1'],
    },
    {
      why: 'the same input into all members of a group',
      spec: { chain: [t('a'), { group: [t('b'), { chain: [t('c'), t('d')] }] }] },
      want: ['0 from nothing', '1 from nothing', '2 from 1', '3 from 1', '4 from 1', '5 from 1', '6 from 5'],
    },
    {
      why: "a chord's input into its header, and the header's results into its body",
      spec: { chain: [t('a'), { chord: { header: [t('h')], body: { chain: [t('b'), t('c')] } } }] },
      want: [
        ...['0 from nothing', '1 from nothing', '2 from 1', '3 from 1', '4 from the header of 2'],
        ...['5 from the header of 2', '6 from 5'],
      ],
    },
    {
      why: "an element's result into its callback, and its failure into its errback",
      spec: { group: [t('a')], link: [t('l')], linkError: [t('e')], finally: [t('f')] },
      want: ['0 from nothing', '1 from nothing', '2 from 0', '3 from the failure of 0', '4 from nothing'],
    },
  ])('connects each step to its input, passing $why', ({ spec, want }) => expect(inputs(spec)).toEqual(want));
});

describe("a compiled workflow keeps a task's result only if something needs it", () => {
  const si = { immutable: true };
  test.each<{ why: string; spec: WorkflowSpec; want: string[] }>([
    { why: 'as the final result', spec: t('a'), want: ['a'] },
    { why: 'for a successor that takes it', spec: { chain: [t('a'), t('b'), t('c')] }, want: ['a', 'b', 'c'] },
    { why: 'unless its successor is immutable', spec: { chain: [t('a'), t('b', si), t('c')] }, want: ['b', 'c'] },
    {
      why: 'for a group of which one member takes it',
      spec: { chain: [t('a'), { group: [t('b', si), t('c')] }, t('d', si)] },
      want: ['a', 'd'],
    },
    {
      why: 'for a nested chain whose first task takes it',
      spec: { chain: [t('a'), { chain: [t('b'), t('c', si)] }] },
      want: ['a', 'c'],
    },
    {
      why: 'for a chord whose header takes it, and the header’s results for the body',
      spec: { chain: [t('a'), { chord: { header: [t('h')], body: t('b') } }] },
      want: ['a', 'h', 'b'],
    },
    {
      why: 'unless it is in a header whose body is immutable',
      spec: { chord: { header: [t('h')], body: t('b', si) } },
      want: ['b'],
    },
    {
      why: 'for a callback, also from the members of an element that has one',
      spec: { chain: [{ group: [t('a'), { chain: [t('x'), t('b')] }], link: [t('l')] }, t('z', si)] },
      want: ['a', 'x', 'b', 'z'],
    },
    {
      why: 'unless only an immutable callback or an errback follows, or the step is itself a callback',
      spec: { chain: [t('a', { link: [t('l', si)], linkError: [t('e')] }), t('z', si)], finally: [t('f')] },
      want: ['z'],
    },
  ])("a task's result is kept $why", ({ spec, want }) => {
    const kept = plan(spec).steps.flatMap((step) => (step.kind === 'Task' && step.isValueNeeded ? [step.task] : []));
    expect(kept).toEqual(want);
  });
});
