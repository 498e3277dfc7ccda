// What happens to sent canvases when the operator's key Secret is deleted or gets another key.
import { randomBytes, randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { operatorNamespace } from '../../support/kubernetes/chart.ts';
import { untilCondition } from '../../support/kubernetes/conditions.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { startTestOperator } from '../../support/operator.ts';
import { canvasClientIn, chain, nameOf, type CanvasTestClient } from '../../support/runs/canvas-client.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

const secrets = `/api/v1/namespaces/${operatorNamespace}/secrets`;
const name = 'arpeggio-operator-key';
const secret = `${secrets}/${name}`;
let lab: WorkflowLab;
let operator: RunningOperator;
let client: CanvasTestClient;

const operate = () => startTestOperator(lab.chart, { environment: { ARPEGGIO_LOG_LEVEL: 'error' } });
const storedKeys = async () => ((await lab.cluster.api.call('GET', secret)).body as { data?: { key?: string } }).data;
const setKeys = (data: object) => lab.cluster.api.call('PATCH', secret, { data }, 'application/merge-patch+json');
const newKey = () => randomBytes(32).toString('base64');
const echo = (options = {}) => ({ task: 'echo', args: ['text'], immutable: true, options });
const workflowOf = async (id: string) => (await client.objects()).find(({ metadata }) => metadata.name === nameOf(id));

async function send(canvas: object, settings: object = {}): Promise<string> {
  const id = randomUUID();
  const texts = { argsText: stringifyJson([canvas]), kwargsText: stringifyJson(settings) };
  const message = { id, task: 'arpeggio.run', ...texts, queue: 'objects', deliveryTag: id };
  await client.brokerKeys.lpush('objects', encodeTaskMessage(message));
  return id;
}

async function whileStopped(change: () => Promise<unknown>): Promise<void> {
  await operator.stop();
  await change();
  operator = await operate();
}

beforeAll(async () => {
  lab = await openWorkflowLab('shop');
  await lab.space.create('TaskQueue', 'objects', { canvases: {} });
  operator = await operate();
  client = await canvasClientIn(lab, 'shop', lab.connection);
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

test('an idle operator writes its key back when the Secret is deleted, and keeps it beside another key', async () => {
  const { key } = (await storedKeys())!;
  await lab.cluster.api.expect('DELETE', secret);
  await expect.poll(storedKeys).toEqual({ key });
  const id = await send(chain(echo(), echo()));
  await client.untilEnd(id, 'SUCCESS');
  expect(isSealed((await workflowOf(id))?.spec)).toBe(true);

  const other = newKey();
  await setKeys({ key: other });
  await expect.poll(async () => Object.values((await storedKeys())!)).toEqual([key, other]);
});

test('a run whose key is lost obeys a cancel, a revoke and its deadline, and its client is told', async () => {
  const lastIds = [randomUUID(), randomUUID(), randomUUID()];
  const queued = { task: 'echo', args: ['text'], options: { queue: 'nobody' } };
  const ids = await Promise.all(lastIds.map((id) => send(chain(queued, echo({ task_id: id })), { deadline: '1h' })));
  const [cancelled = '', revoked = '', overdue = ''] = ids;
  await expect.poll(() => client.brokerKeys.llen('nobody')).toBe(3);
  await whileStopped(() => setKeys({ key: newKey() }));
  for (const id of ids) await lab.untilState(nameOf(id), 'SealKeyMissing');

  await lab.patch(nameOf(cancelled), { cancel: true });
  await lab.untilState(nameOf(cancelled), 'Cancelled');
  await client.revoke(revoked);
  await lab.untilState(nameOf(revoked), 'Cancelled');
  await lab.patch(nameOf(overdue), { deadline: '1s' });
  const { conditions } = await lab.untilState(nameOf(overdue), 'DeadlineExceeded');
  expect(conditions?.[0]?.message).toContain('before it could continue, and no handler was called');
  const states = () => Promise.all([...ids, ...lastIds].map(async (id) => (await client.resultOf(id)).status));
  await expect.poll(states).toEqual(['REVOKED', 'REVOKED', 'FAILURE', 'REVOKED', 'REVOKED', 'FAILURE']);
  await expect.poll(() => client.brokerKeys.llen('nobody')).toBe(0);
});

test('without any key, canvases run without a Workflow, and the TaskQueue, why and doctor name the Secret', async () => {
  await whileStopped(() => lab.cluster.api.expect('DELETE', secret));
  // More than one batch of the intake.
  const limited = await Promise.all(Array.from({ length: 17 }, () => send(echo(), { limit: { name: 'sync' } })));
  const id = await send(chain(echo(), echo()));
  await client.untilEnd(id, 'SUCCESS');
  const queue = { kind: 'TaskQueue', namespace: 'shop', name: 'objects', type: 'TakesCanvases' } as const;
  expect((await untilCondition(lab.cluster.api, { ...queue, reason: 'SealKeyMissing' })).message).toContain(name);
  const plugin = pluginOf(lab.cluster, await buildPlugin());
  for (const command of [['why', 'queue/objects'], ['doctor']])
    expect((await plugin(...command, '-n', 'shop')).stdout).toContain(name);
  for (const each of [id, ...limited]) expect(await workflowOf(each)).toBeUndefined();
  for (const each of limited) expect(await client.resultOf(each)).not.toHaveProperty('status', 'SUCCESS');

  await lab.cluster.api.expect('POST', secrets, { metadata: { name } });
  await untilCondition(lab.cluster.api, { ...queue, reason: 'NoneHeld' });
  for (const each of limited) await client.untilEnd(each, 'SUCCESS');
  await expect.poll(async () => isSealed((await workflowOf(id))?.spec)).toBe(true);
});
