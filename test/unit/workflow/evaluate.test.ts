import { describe, expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { Cancelled } from '#core/runs/workflow/state/advance.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { withSlots, type SlotState } from '#core/runs/workflow/state/slots.ts';

const t = (task: string, given: object = {}) => ({ task, ...given });

/** `spec` with some tasks' slots set, by name: what is due, how tasks stand, at which stage the run is. */
function seen(spec: WorkflowSpec, slots: Readonly<Record<string, SlotState>>, cancelled: Cancelled = '') {
  const plan = planOf(normalise(spec));
  const changes = plan.steps.flatMap((step) => {
    const state = step.kind === 'Task' ? slots[step.task] : undefined;
    const slot = { lost: 0, carried: false, attempt: 0, atTicks: 0 };
    return state === undefined ? [] : [[step.index, { ...slot, state }] as const];
  });
  const { states, due, stage } = evaluate(
    plan,
    { ...initialState(0), slots: withSlots(new Uint8Array(0), changes), cancelled },
    { nowTicks: 0, judge: () => 'Holds' },
  );
  const name = (index: number): string => {
    const step = plan.steps[index];
    return step?.kind === 'Task' ? step.task : (step?.kind ?? '?');
  };
  return {
    due: due.slots.map(name),
    root: states[0],
    stage,
    states: new Map(states.map((state, i) => [name(i), state])),
  };
}

const chain = { chain: [t('a'), t('b'), t('c')] };
const group = { group: [t('a'), t('b')] };
const chord = { chord: { header: [t('a'), t('b')], body: t('c') } };
const handled = {
  chain: [t('a', { linkError: [t('ea')] }), t('b', { linkError: [t('eb')] })],
  link: [t('l')],
  linkError: [t('e')],
  finally: [t('f')],
};

interface Row {
  readonly why: string;
  readonly spec: WorkflowSpec;
  readonly slots: Readonly<Record<string, SlotState>>;
  readonly due: string[];
  readonly root: string;
  readonly stage?: string;
}

describe('when the operator decides which steps of a run are due to start', () => {
  test.each<Row>([
    { why: 'the first step of a chain is due at once', spec: chain, slots: {}, due: ['a'], root: 'Active' },
    { why: 'a task that was sent is not due again', spec: chain, slots: { a: 'Published' }, due: [], root: 'Active' },
    { why: 'a task that is retrying is not due again', spec: chain, slots: { a: 'Retrying' }, due: [], root: 'Active' },
    {
      why: 'the next step is due when the one before has succeeded',
      spec: chain,
      slots: { a: 'Succeeded' },
      due: ['b'],
      root: 'Active',
    },
    {
      why: 'a step whose condition was false counts as done',
      spec: chain,
      slots: { a: 'PassedOver' },
      due: ['b'],
      root: 'Active',
    },
    {
      why: 'a step that failed with onFailure: Continue counts as done',
      spec: chain,
      slots: { a: 'Continued' },
      due: ['b'],
      root: 'Active',
    },
    {
      why: 'a failure ends a chain',
      spec: chain,
      slots: { a: 'Succeeded', b: 'Failed' },
      due: [],
      root: 'Failed',
      stage: 'Ended',
    },
    {
      why: 'a task that was lost for good has failed',
      spec: chain,
      slots: { a: 'Lost' },
      due: [],
      root: 'Failed',
      stage: 'Ended',
    },
    {
      why: 'a revoked task is cancelled',
      spec: chain,
      slots: { a: 'Cancelled' },
      due: [],
      root: 'Cancelled',
      stage: 'Ended',
    },
    { why: 'members of a group are due together', spec: group, slots: {}, due: ['a', 'b'], root: 'Active' },
    {
      why: 'a group waits for its last member after a failure',
      spec: group,
      slots: { a: 'Failed', b: 'Running' },
      due: [],
      root: 'Active',
    },
    {
      why: 'a group with a failure fails when its last member has ended',
      spec: group,
      slots: { a: 'Failed', b: 'Succeeded' },
      due: [],
      root: 'Failed',
      stage: 'Ended',
    },
    {
      why: 'a failure takes precedence over a cancel',
      spec: group,
      slots: { a: 'Cancelled', b: 'Failed' },
      due: [],
      root: 'Failed',
      stage: 'Ended',
    },
    {
      why: 'a body waits for its whole header',
      spec: chord,
      slots: { a: 'Succeeded', b: 'Running' },
      due: [],
      root: 'Active',
    },
    {
      why: 'a body runs when the last member of its header has succeeded',
      spec: chord,
      slots: { a: 'Succeeded', b: 'Succeeded' },
      due: ['c'],
      root: 'Active',
    },
    {
      why: 'a body is skipped when a member of its header failed',
      spec: chord,
      slots: { a: 'Failed', b: 'Succeeded' },
      due: [],
      root: 'Failed',
      stage: 'Ended',
    },
    {
      why: 'a result is accepted although its task was not recorded as sent',
      spec: chord,
      slots: { a: 'Succeeded', b: 'Succeeded', c: 'Succeeded' },
      due: [],
      root: 'Succeeded',
      stage: 'Ended',
    },
    {
      why: 'an empty group succeeds at once',
      spec: { group: [] },
      slots: {},
      due: [],
      root: 'Succeeded',
      stage: 'Ended',
    },
    {
      why: 'an empty header lets its body run',
      spec: { chord: { header: [], body: t('c') } },
      slots: {},
      due: ['c'],
      root: 'Active',
    },
    {
      why: 'an empty group within a chain waits its turn',
      spec: { chain: [t('a'), { group: [] }, t('b')] },
      slots: { a: 'Running' },
      due: [],
      root: 'Active',
    },
    {
      why: 'an empty group within a chain passes on the empty list',
      spec: { chain: [t('a'), { group: [] }, t('b')] },
      slots: { a: 'Succeeded' },
      due: ['b'],
      root: 'Active',
    },
    {
      why: 'an errback is due when its task failed, and the run’s at the end',
      spec: handled,
      slots: { a: 'Failed' },
      due: ['ea', 'e'],
      root: 'Failed',
      stage: 'Finalizing',
    },
    {
      why: 'a skipped step has no errback',
      spec: handled,
      slots: { a: 'Failed', ea: 'Succeeded', e: 'Succeeded' },
      due: ['f'],
      root: 'Failed',
      stage: 'Finalizing',
    },
    {
      why: 'a callback is due at success, no errback',
      spec: handled,
      slots: { a: 'Succeeded', b: 'Succeeded' },
      due: ['l'],
      root: 'Succeeded',
      stage: 'Finalizing',
    },
    {
      why: 'finally waits for the last handler',
      spec: handled,
      slots: { a: 'Succeeded', b: 'Succeeded', l: 'Running' },
      due: [],
      root: 'Succeeded',
      stage: 'Finalizing',
    },
    {
      why: 'a failed handler does not block finally',
      spec: handled,
      slots: { a: 'Succeeded', b: 'Succeeded', l: 'Failed' },
      due: ['f'],
      root: 'Succeeded',
      stage: 'Finalizing',
    },
    {
      why: 'the run ends after finally, whatever its outcome',
      spec: handled,
      slots: { a: 'Succeeded', b: 'Succeeded', l: 'Lost', f: 'Failed' },
      due: [],
      root: 'Succeeded',
      stage: 'Ended',
    },
  ])(
    'a step is due only if it was not sent yet and the steps that it waits for have ended: $why',
    ({ spec, slots, due, root, stage = 'Running' }) => {
      expect(seen(spec, slots)).toMatchObject({ due, root, stage });
    },
  );

  test('the steps after a failure are skipped, including their nested steps', () => {
    const spec = { chain: [t('a'), { group: [t('b', { link: [t('bl')], linkError: [t('be')] }), { group: [] }] }] };
    const { states } = seen(spec, { a: 'Failed' });
    expect(['b', 'bl', 'be', 'Group'].map((name) => states.get(name))).toEqual(Array(4).fill('Skipped'));
  });

  test('every step waits until the steps before it have ended', () => {
    const { states } = seen({ chain: [t('first'), chord, t('z')] }, { first: 'Published' });
    expect(states.get('Chord')).toBe('Waiting');
    expect(states.get('z')).toBe('Waiting');
  });
});

describe('after a run is cancelled', () => {
  test.each<Row>([
    {
      why: 'no step of the canvas begins, but errbacks and finally do',
      spec: handled,
      slots: {},
      due: ['ea', 'e'],
      root: 'Cancelled',
      stage: 'Finalizing',
    },
    { why: 'running tasks are waited for', spec: handled, slots: { a: 'Running' }, due: [], root: 'Active' },
    {
      why: "a running task's success is kept, and the next step does not begin",
      spec: handled,
      slots: { a: 'Succeeded' },
      due: ['eb', 'e'],
      root: 'Cancelled',
      stage: 'Finalizing',
    },
    {
      why: 'a run that had already ended keeps its outcome',
      spec: handled,
      slots: { a: 'Succeeded', b: 'Succeeded' },
      due: ['l'],
      root: 'Succeeded',
      stage: 'Finalizing',
    },
    { why: 'a group keeps its failure', spec: group, slots: { a: 'Failed' }, due: [], root: 'Failed', stage: 'Ended' },
  ])(
    'no new step starts except errbacks and `finally` tasks, and existing outcomes are kept: $why',
    ({ spec, slots, due, root, stage = 'Running' }) => {
      expect(seen(spec, slots, 'Cancelled')).toMatchObject({ due, root, stage });
    },
  );
});
