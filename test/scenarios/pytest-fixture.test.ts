import { expect, onTestFinished, test } from 'vitest';
import { emptyCache } from '#cli/local/local-cache.ts';
import { FixtureRun, type StartRunRequest } from '#cli/pytest/fixture-run.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';

// JavaScript prints the first two integers exactly as Python does, although they are not safe.
const numbers = '[1000000000000000000, 1234567890123456800, 18446744073709551615, 1.0, NaN]';
const template = `apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata: { name: echo }
spec: { parameters: [{ name: values, type: array }], task: echo, args: { $parameter: values } }`;

test.each<{ from: string } & Pick<StartRunRequest, 'workflow' | 'parameters'>>([
  { from: 'a dict', workflow: { json: `{"task": "echo", "args": ${numbers}}` }, parameters: '{}' },
  { from: 'parameters', workflow: { text: template }, parameters: `{"values": ${numbers}}` },
])('the pytest fixture passes the numbers of $from to a task as Python wrote them', async (given) => {
  const request = { ...given, tasksOfApp: ['echo'], standIns: [], durations: {}, signals: {} };
  const run = await FixtureRun.begin(request, { nth: 0, cache: emptyCache() });
  onTestFinished(() => run.close());
  run.applyAction({ does: 'finish' });
  const { job } = (await run.answers['next']?.({} as never)) as { job: { text: string } };
  expect(decodeTaskMessage(job.text)).toMatchObject({ value: { argsText: numbers } });
});
