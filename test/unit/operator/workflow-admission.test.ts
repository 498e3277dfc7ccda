import { expect, test } from 'vitest';
import type { Plan } from '#core/canvas/plan.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { WorkflowAdmission } from '#operator/controllers/workflow/workflow-admission.ts';
import { CountingCopy } from '../../support/object-copies.ts';

const workflow = (name: string, status: object = {}, resourceVersion = '1') =>
  ({ metadata: { namespace: 'a', name, uid: name, resourceVersion }, spec: {}, status }) as Workflow;
const plan = { steps: [] } as unknown as Plan;

/** The run `first` takes all the room, and `next` asks for some. */
function fullOperator(isInRedis = false) {
  const workflows = new CountingCopy<Workflow>(() => []);
  const woken: string[] = [];
  const deps = { config: { memoryBytes: 30_000 }, reflectors: { workflows } };
  const admission = new WorkflowAdmission(deps as never, (key) => woken.push(key));
  workflows.subscribe(({ key }) => admission.note(key));
  workflows.put(workflow('first', { home: {} }));
  workflows.put(workflow('next'));
  return { workflows, admission, woken, wait: admission.waitOf(workflow('next'), plan, { has: () => isInRedis }) };
}

test.each(['has ended', 'was deleted'])('a run that %s keeps its room until its driver is gone', (how) => {
  const { workflows, admission, woken, wait } = fullOperator();
  if (how === 'has ended') workflows.put(workflow('first', { home: {}, finishedAt: 'now' }, '2'));
  else workflows.remove(workflow('first'));
  expect([wait?.reason, woken]).toEqual(['OperatorFull', []]);
  admission.release('a/first');
  expect(woken).toEqual(['a/next']);
});

test('a run that waits for its connection keeps its room', () => {
  const { admission, woken } = fullOperator();
  admission.release('a/first');
  expect(woken).toEqual([]);
});

test('a run that an earlier leader stored and did not show is taken over at once', () => {
  expect(fullOperator(true).wait).toBeUndefined();
});
