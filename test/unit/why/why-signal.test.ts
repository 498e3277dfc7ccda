import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';

const since = '2027-01-31T08:00:00Z';
const wait = { signal: 'sign-off', step: 2, path: 'spec.chain[1]', since };

function whyOf(reason: string, status: object) {
  const conditions = [{ type: 'Succeeded', status: 'Unknown', reason, message: '' }];
  const workflow = { metadata: { name: 'release', namespace: 'ml' }, spec: {}, status: { conditions, ...status } };
  return whyWorkflow(workflow as unknown as Workflow);
}

test('`kubectl arpeggio why` names the signal that a run waits for, and suggests a command with the map item and loop iteration filled in', () => {
  const first = { ...wait, type: 'boolean', item: [3, 0], pass: 2, expiresAt: '2027-02-02T08:00:00Z' };
  expect(whyOf('WaitingForSignal', { waitingFor: [first, wait] })).toEqual({
    cause: 'AwaitingSignal',
    sentence:
      `the run has waited for the signal sign-off (item 3.0, pass 2), which is true or false, since ${since}, and ` +
      'that step fails at 2027-02-02T08:00:00Z without it; it also waits for 1 other signal',
    command: 'kubectl arpeggio signal release -n ml sign-off --item 3.0 --pass 2 VALUE',
  });
});

test("`kubectl arpeggio why` names both a run's running task and the signal that it waits for, but not the loop around the task", () => {
  const steps = [
    { path: 'spec.group[0]', state: 'Running', pass: 1, maxPasses: 3 },
    { path: 'spec.group[0].repeat.body', state: 'Running', task: 'train', taskId: 'a' },
  ];
  expect(whyOf('Running', { steps, waitingFor: [wait] })).toMatchObject({
    sentence: 'train is running',
    others: [{ command: 'kubectl arpeggio signal release -n ml sign-off' }],
  });
});
