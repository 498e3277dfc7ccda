import { expect, test } from 'vitest';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';

function alike(spec: object): readonly number[] {
  const parsed = parseWorkflowSpec(spec);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return routingRepresentativesOf(planOf(normalise(parsed.value)));
}

test('workflow tasks with the same name share one queue routing decision, whatever their arguments', () => {
  expect(alike({ group: [{ task: 'a' }, { task: 'a', args: [1] }, { task: 'b' }, { task: 'a' }] })).toEqual([
    -1, 1, 1, 3, 1,
  ]);
});

test.each([
  ['queue', { queue: 'other' }],
  ['priority', { priority: 3 }],
  ['queue of retries', { retry: { escalateTo: 'other' } }],
])('workflow tasks with the same name are routed separately if their %s differs', (_what, fields) => {
  expect(alike({ group: [{ task: 'a' }, { task: 'a', ...fields }] })).toEqual([-1, 1, 2]);
});

test('a callback is routed separately from an ordinary step with the same task name, because callbacks also run after a cancel', () => {
  expect(alike({ task: 'a', link: [{ task: 'a' }, { task: 'a' }] })).toEqual([0, 1, 1]);
});
