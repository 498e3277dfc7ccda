import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import type { Clearable } from '#core/celery/headers/continuation-placeholders.ts';
import { decide } from '#core/runs/workflow/decide/decide.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { describeEndedChains } from '#core/runs/workflow/status/summary.ts';
import { valueOf } from '#core/runs/workflow/values/value.ts';
import { aRunView } from '../../support/runs/run-view.ts';

const sent = { stop: [{ state: 'Published' as const }] };

/** The run after the task `stop` has succeeded and said what it cleared. */
function afterStop(view: RunView, cleared: readonly Clearable[], member = 0) {
  const { plan, state, payloadLimits } = view;
  const step = plan.steps.findIndex((each) => each.kind === 'Task' && each.task === 'stop');
  const seen = { step, member, attempt: 0, seen: 'Succeeded', result: '7' as JsonText, cleared } as const;
  const context = { nowTicks: 0, run48: '', run: { name: 'w', namespace: 'n', uid: 'u' }, payloadLimits };
  const decision = decide(plan, state, [seen], context);
  const due = decision.evaluation.due.slots.map((at) => plan.steps[at]?.path);
  return { ...view, ...decision, due };
}

test("when a task clears `request.chain` in a chord's body, the remaining steps are skipped up to the end of the outer chain", () => {
  const chord = { header: [{ task: 'head' }], body: { chain: [{ task: 'stop' }, { task: 'a', immutable: true }] } };
  const spec = { chain: [{ chord }, { map: { task: 'b', range: 3 } }, { task: 'c' }] };
  const after = afterStop(aRunView(spec, { ...sent, head: [{ state: 'Succeeded', kept: '1' }] }), ['chain']);
  expect(after.records.map(({ slot }) => slot.state)).toEqual(['Succeeded', 'PassedOver', 'PassedOver', 'PassedOver']);
  expect([after.evaluation.stage, valueOf(after.plan, after.state, { step: 0, member: 0 })]).toEqual(['Ended', '7']);
});

test('a task inside a `map` that clears `request.chain` ends only the chain of its own item', () => {
  const spec = { map: { range: 3, each: { chain: [{ task: 'stop' }, { task: 'a' }] } } };
  const after = afterStop(aRunView(spec, { stop: [{ state: 'Published', member: 1 }] }), ['chain'], 1);
  expect(after.evaluation.states.filter((state) => state === 'PassedOver')).toHaveLength(1);
  expect(describeEndedChains(after)).toBe('task stop (spec.map.each.chain[0], member 1) ended its chain early');
});

test.for([
  [false, ['spec.link[0]']],
  [true, []],
] as const)(
  "when a task clears `request.chain`, the chain's callback is dropped only where Celery drops it: %s",
  ([asCelery, due]) => {
    const view = aRunView({ chain: [{ task: 'stop' }, { task: 'a' }], link: [{ task: 'callback' }] }, sent);
    const plan = asCelery ? { ...view.plan, sent: { id: 'id', asCelery } } : view.plan;
    expect(afterStop({ ...view, plan }, ['chain']).due).toEqual(due);
  },
);

test('clearing `request.chain` in a task that is being rerun does not stop later steps that have already started', () => {
  const spec = { chain: [{ task: 'stop' }, { group: [{ task: 'a' }] }] };
  expect(afterStop(aRunView(spec, { ...sent, a: [{ state: 'Running' }] }), ['chain']).records).toHaveLength(1);
});

test('a step that was skipped by its `when` condition is not reported as skipped by a task that cleared `request.chain`', () => {
  const view = aRunView({ chain: [{ task: 'stop' }, { task: 'a', when: 'false' }] }, sent);
  const after = afterStop(view, []);
  expect([after.evaluation.states[2], describeEndedChains(after)]).toEqual(['PassedOver', undefined]);
});
