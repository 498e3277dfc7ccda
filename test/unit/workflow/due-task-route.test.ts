import { expect, test } from 'vitest';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { stepAt } from '#core/runs/canvas/plan.ts';
import { routingClassOf, stepOfRoutingClass } from '#core/runs/workflow/evaluate/routing-class.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { withSlots } from '#core/runs/workflow/state/slots.ts';

const escalated = { task: 'a', retry: { escalateTo: 'large' } };
const plan = planOf(normalise({ group: [escalated, { task: 'a', retry: {} }, escalated] }));
const alike = routingRepresentativesOf(plan);

/** The way of the due task of a step whose attempt is the given. */
function wayOf(index: number, attempt: number, lost: number): number {
  const slot = { state: 'Scheduled', carried: false, atTicks: 0, attempt, lost } as const;
  return routingClassOf(alike, stepAt(plan, index), withSlots(new Uint8Array(0), [[index, slot]]), index);
}

test.each([
  {
    why: "a first attempt uses the step's own route",
    index: 3,
    attempt: 0,
    lost: 0,
    is: { step: 1, escalated: false },
  },
  {
    why: 'an attempt after a failure uses the escalation queue',
    index: 3,
    attempt: 1,
    lost: 0,
    is: { step: 1, escalated: true },
  },
  {
    why: 'an attempt after a lost worker keeps its route',
    index: 3,
    attempt: 2,
    lost: 2,
    is: { step: 1, escalated: false },
  },
  {
    why: 'a retry without an escalation queue keeps its route',
    index: 2,
    attempt: 1,
    lost: 0,
    is: { step: 2, escalated: false },
  },
  {
    why: 'attempt 300 still uses the escalation queue',
    index: 1,
    attempt: 300,
    lost: 3,
    is: { step: 1, escalated: true },
  },
])('the queue that a workflow task is sent to depends on which attempt it is: $why', ({ index, attempt, lost, is }) => {
  expect(stepOfRoutingClass(alike, wayOf(index, attempt, lost))).toEqual(is);
});

const members = [
  { state: 'Waiting', attempt: 0, lost: 0 },
  { state: 'Waiting', attempt: 1, lost: 1 },
  { state: 'Waiting', attempt: 2, lost: 1 },
  { state: 'Scheduled', attempt: 1, lost: 0 },
  { state: 'Scheduled', attempt: 0, lost: 0 },
] as const;

test.each([
  { of: 'a map', spec: { map: { ...escalated, range: 5 } }, base: 2 },
  { of: 'a group', spec: { group: members.map(() => escalated) }, base: 1 },
])(
  'the ready tasks of $of are counted separately for their usual queue and for their retry queue, `retry.escalateTo`',
  ({ spec, base }) => {
    const ofCase = planOf(normalise(spec));
    const changes = members.map((each, at) => [base + at, { ...each, carried: false, atTicks: 0 }] as const);
    const maps = new Map('map' in spec ? [[0, { base, count: members.length, width: 1 }]] : []);
    const state = { ...initialState(0), slots: withSlots(new Uint8Array(0), changes), maps };
    const { due } = evaluate(ofCase, state, { nowTicks: 1, judge: () => 'Holds' });
    expect(due.slots).toEqual(members.map((_, at) => base + at));
    expect(
      [...due.counts()].map(([way, count]) => ({
        count,
        ...stepOfRoutingClass(routingRepresentativesOf(ofCase), way),
      })),
    ).toEqual([
      { step: 1, escalated: false, count: 3 },
      { step: 1, escalated: true, count: 2 },
    ]);
  },
);
