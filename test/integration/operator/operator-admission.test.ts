import { afterAll, beforeAll, expect, test } from 'vitest';
import { apiVersion } from '#core/resources/api-group.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { planWorkflow } from '#operator/controllers/workflow/workflow-plan.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { objectPath, readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { resultsOf } from '../../support/redis/clients.ts';
import { json } from '../../support/runs/run-requests.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** An operator with the least memory, which a few wide maps fill. The tests build on each other. */

let lab: WorkflowLab;
let operator: RunningOperator;

const start = () => startTestOperator(lab.chart, { environment: { ARPEGGIO_MEMORY_BYTES: String(128 * 2 ** 20) } });
const wide = { map: { task: 'echo', range: 100_000, maxParallel: 1 }, defaultQueue: 'nobody' };

async function create(name: string, spec: object, state: string) {
  await lab.space.create('Workflow', name, spec);
  return lab.untilState(name, state);
}

beforeAll(async () => {
  lab = await openWorkflowLab('full');
  operator = await start();
  for (let index = 0; index < 13; index += 1) await create(`wide-${index}`, wide, 'Running');
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

test('when the operator has no memory left for more Workflows, a new Workflow waits with the reason OperatorFull and names the remedy', async () => {
  const { conditions, home } = await create('early', { task: 'echo', args: [1] }, 'OperatorFull');
  expect(conditions?.[0]?.status).toBe('Unknown');
  expect(conditions?.[0]?.message).toContain('resources.limits.memory');
  expect(home).toBeUndefined();
});

test('a Workflow that is cancelled while it waits for operator memory runs its handlers, such as `finally`, but none of its steps', async () => {
  const echo = { task: 'echo' };
  await create('cancelled', { ...echo, linkError: [echo], finally: [echo] }, 'OperatorFull');
  await lab.patch('cancelled', { cancel: true });
  const { done, handlers } = await lab.untilState('cancelled', 'Cancelled');
  expect([done, handlers?.map(({ state }) => state)]).toEqual([0, ['Succeeded', 'Succeeded']]);
});

test('a Flux-managed Workflow with a TTL gets a warning that it will be recreated and rerun, even while it waits for operator memory', async () => {
  await lab.cluster.api.expect('POST', collectionPath(resources.workflows, 'full'), {
    apiVersion,
    kind: 'Workflow',
    spec: { task: 'echo', ttlAfterFinished: '1h' },
    metadata: { name: 'for-ever', labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } },
  });
  await expect.poll(() => lab.eventsOf('for-ever'), { timeout: 60_000 }).toEqual(['Warning RunsAgainAfterTtl']);
});

test("a namespace still starts its Workflows while another namespace has used up its share of the operator's memory", async () => {
  const quiet = await openTestNamespace(lab.cluster.api, 'quiet', lab.redis.connection(1));
  await quiet.create('TaskQueue', 'default', {});
  await quiet.create('Workflow', 'small', { task: 'echo' });
  await expect
    .poll(() => readObject(lab.cluster.api, 'Workflow', 'quiet', 'small'), { timeout: 60_000 })
    .toMatchObject({ status: { state: 'Running' } });
});

test("after a change of leader, running Workflows still count against the operator's memory limit, so that waiting Workflows keep waiting", async () => {
  const early = () => readObject(lab.cluster.api, 'Workflow', 'full', 'early');
  const before = await early();
  await operator.stop();
  operator = await start();
  await lab.patch('wide-9', { suspend: true });
  await lab.untilState('wide-9', 'Suspended');
  await create('later', { task: 'echo', args: [2] }, 'OperatorFull');
  expect(await early()).toEqual(before);
});

test('Workflows that wait for operator memory start when another Workflow has ended', async () => {
  await lab.patch('cancelled', { cancel: false, retryFailed: 1 });
  await expect.poll(() => lab.eventsOf('cancelled'), { timeout: 60_000 }).toContain('Warning OperatorFull');
  await lab.patch('wide-0', { cancel: true });
  for (const name of ['early', 'later', 'cancelled']) expect((await lab.untilState(name, 'Succeeded')).done).toBe(1);
});

test('Workflows that wait for a signal free their operator memory, and continue on the signal, a timeout or a cancel', async () => {
  const spec = (wait: object) => ({
    chain: [
      { name: 'model', repeat: { body: { task: 'echo', args: ['kept'], immutable: true }, maxTimes: 4 } },
      { wait: 'ok', type: 'boolean', ...wait },
      { map: wide.map, when: 'result' },
      { task: 'echo', immutable: true, args: [{ $result: 'model' }] },
    ],
  });
  for (const name of ['approved', 'abandoned']) await create(name, spec({}), 'WaitingForSignal');
  expect((await create('expires', spec({ waitLimit: '3s' }), 'Failed')).failures).toMatchObject([
    { type: 'WaitLimitExceeded' },
  ]);
  await lab.patch('abandoned', { cancel: true });
  expect((await lab.untilState('abandoned', 'Cancelled')).waitingFor).toBeUndefined();

  const workflow = (await readObject(lab.cluster.api, 'Workflow', 'full', 'approved')) as unknown as Workflow;
  const planned = planWorkflow(workflow);
  if (!planned.ok) throw new Error(planned.error);
  const run = { key: { uid: workflow.metadata.uid, run48: workflow.status?.run ?? '' }, plan: planned.value.plan };
  const request = { name: 'ok', value: json('false'), sender: 'ada', groups: [], verified: true };
  const reply = await deliverSignal(new RedisRunStore(resultsOf(lab.connection)), run, request);
  expect(reply).toMatchObject({ outcome: 'Accepted' });
  const { result, signals, steps } = await lab.untilState('approved', 'Succeeded');
  expect([JSON.stringify(result), signals?.[0]?.sender, steps?.[0]?.pass]).toEqual([
    expect.stringContaining('kept'),
    'ada',
    4,
  ]);
});

test('a Workflow that waits for operator memory and whose queue was deleted does not block the Workflows that wait behind it', async () => {
  await create('wide-again', wide, 'Running');
  await lab.space.create('TaskQueue', 'gone', {});
  const group = Array.from({ length: 5_000 }, () => ({ task: 'echo' }));
  await create('homeless', { group, defaultQueue: 'gone' }, 'OperatorFull');
  await create('behind', { task: 'echo' }, 'OperatorFull');
  await lab.cluster.api.expect('DELETE', objectPath('TaskQueue', 'full', 'gone'));
  await lab.untilState('homeless', 'NoQueue');
  await lab.delete('wide-1');
  expect((await lab.untilState('behind', 'Succeeded')).done).toBe(1);
});
