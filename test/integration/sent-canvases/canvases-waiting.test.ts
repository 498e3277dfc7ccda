import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { conditionOf, type ObservedQueue } from '#core/reports/why/why.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { chain as chainOf, Client } from '../../../sdk/client-api.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { withBroker } from '../../support/connection.ts';
import { canvasClientIn } from '../../support/runs/canvas-client.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { chain, runMessage } from '../../support/runs/sent-canvas.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';
import { openLabOnRedis, type LabOnRedis } from '../../support/workflow-lab.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const namespaces = '/apis/arpeggio.dev/v1alpha1/namespaces';
let lab: LabOnRedis;
let operator: RunningOperator;
let transport: AmqpTransport;
let workerOnRabbit: WorkerProcess;

const operate = (): Promise<RunningOperator> =>
  startTestOperator(lab.chart, { environment: { ARPEGGIO_LOG_LEVEL: 'error' } });

beforeAll(async () => {
  lab = await openLabOnRedis('site', redis.connection());
  await lab.space.create('TaskQueue', 'plain', { canvases: {} });
  await lab.space.create('TaskQueue', 'heavy', { canvases: { workflowAfter: '1h' } });
  await lab.space.create('TaskQueue', 'objects', { canvases: { maxRunning: 1 } });
  await lab.space.create('TaskQueue', 'small', { canvases: { maxRunning: 1, workflowAfter: '1h' } });
  await lab.space.create('WorkflowTemplate', 'named', { task: 'gate', args: ['open'], queue: 'default' });
  const space = await openTestNamespace(lab.cluster.api, 'rabbit', withBroker(redis.connection(1), rabbit.url));
  await space.create('TaskQueue', 'default', {});
  await space.create('TaskQueue', 'classic', { canvases: { maxRunning: 1, workflowAfter: '1h' } });
  await space.create('TaskQueue', 'quorum', { queueType: 'quorum', canvases: { maxRunning: 1 } });
  transport = openAmqp({ address: rabbit.address, name: 'test' });
  operator = await operate();
  await (await canvasClientIn(lab, 'site', lab.connection)).letWorkersDrive('default', 'nobody');
  workerOnRabbit = await lab.startWorker({
    connection: withBroker(redis.connection(1), rabbit.url),
    podUid: 'rabbit',
    concurrency: 8,
  });
  await until('the queues are made', 60_000, async () => (await transport.waiting(['classic', 'quorum'])).size === 2);
  lab.open('open');
});

afterAll(async () => {
  await Promise.all([operator.stop(), workerOnRabbit.stop('SIGKILL'), transport.close()]);
  await lab.stop();
});

const call = (gate: string, options = {}) => ({ task: 'gate', args: [gate], options });
/** Too long for a worker-driven run. */
const long = (gate: string, bytes = 50_000, options = {}) => ({
  task: 'gate',
  args: ['x'.repeat(bytes), gate],
  options,
});

async function changeLeader(): Promise<void> {
  await operator.stop();
  operator = await operate();
}

/** A client of one queue for canvases. */
function clientOf(namespace: string, queue: string) {
  const db = namespace === 'site' ? 0 : 1;
  const resultOf = async (id: string): Promise<object> =>
    JSON.parse((await redis.resultKeys(db).get(`celery-task-meta-${id}`)) ?? '{}') as object;
  const read = async () =>
    (await lab.cluster.api.expect('GET', `${namespaces}/${namespace}/taskqueues/${queue}`)) as ObservedQueue;
  return {
    send: async (canvas: object | string, headers: Partial<TaskMessageDraft> = {}): Promise<string> => {
      const id = randomUUID();
      const text = runMessage(canvas, { id, queue, deliveryTag: id, ...headers });
      if (namespace === 'site') await redis.brokerKeys(db).lpush(queue, text);
      else await transport.publish([{ queue, priority: 0, text }]);
      return id;
    },
    read,
    resultOf,
    untilState: (id: string, status: string) => expect.poll(() => resultOf(id)).toMatchObject({ status }),
    condition: async () => {
      const { status, reason } = conditionOf(await read(), 'TakesCanvases') ?? {};
      return `${status} ${reason}`;
    },
  };
}

describe.each([
  { namespace: 'site', queue: 'objects', changesLeader: false },
  { namespace: 'site', queue: 'small', changesLeader: true },
  { namespace: 'rabbit', queue: 'classic', changesLeader: true },
  // It returns what an operator has held in an order of its own.
  { namespace: 'rabbit', queue: 'quorum', changesLeader: false },
])('a queue that runs one canvas at a time (`maxRunning: 1`, queue $queue)', ({ namespace, queue, changesLeader }) => {
  test('makes other canvases wait in order, but immediately starts a canvas that a task of the running canvas sends', async () => {
    const { send, read, resultOf, untilState, condition } = clientOf(namespace, queue);
    const gate = (name: string): string => `${queue}-${name}`;
    await send(call(gate('outer')));
    await lab.untilCalled(gate('outer'));
    // A task outside of any run holds no place.
    const order = Array.from({ length: 6 }, () => randomUUID());
    const held: string[] = [];
    for (const id of order) held.push(await send(call(gate('later'), { task_id: id }), { parentId: randomUUID() }));
    await expect.poll(condition).toBe('False MaxRunning');
    // The status may have come from a reading that still counted the first canvas, and the next from one of an empty queue.
    await expect.poll(async () => whyQueue(await read())).toMatchObject({ cause: 'MaxRunning' });

    // `send_task` names the sender in the headers, and `arpeggio_celery` in the steps, to which it gives ids.
    const parentId = lab.calls(gate('outer'))[0] ?? '';
    const given = randomUUID();
    await send(call(gate('inner'), { task_id: given }), { parentId });
    const sibling = await send(call('open'), { parentId });
    await lab.untilCalled(gate('inner'));
    await untilState(await send(call('open', { parent_id: given })), 'SUCCESS');
    await untilState(await send(long('open'), { parentId: randomUUID(), rootId: given }), 'SUCCESS');
    expect(await resultOf(sibling)).toEqual({});
    lab.open(gate('inner'));
    await untilState(sibling, 'SUCCESS');
    await expect.poll(async () => (await read()).status?.waiting).toBe(6);

    if (changesLeader) await changeLeader();
    await untilState(await send(call('open'), { parentId }), 'SUCCESS');
    expect(lab.calls(gate('later'))).toEqual([]);
    for (const name of ['outer', 'later']) lab.open(gate(name));
    for (const id of held) await untilState(id, 'SUCCESS');
    expect(lab.calls(gate('later'))).toEqual(order);
    await expect.poll(condition).toBe('True NoneHeld');
  });
});

test("a large canvas waits while the running canvases have reached the queue's total size limit, but a small canvas still starts", async () => {
  const { send, resultOf, untilState, condition } = clientOf('site', 'heavy');
  await send(long('filling'));
  await lab.untilCalled('filling');
  // Only the message has to be long.
  const padded = JSON.stringify(long('open', 50_000, { queue: 'nobody' })) + ' '.repeat(270_000);
  for (let count = 0; count < 79; count += 1) await send(padded);
  await expect.poll(() => redis.brokerKeys().llen('heavy')).toBe(0);
  await untilState(await send(call('open')), 'SUCCESS');
  const held = await send(long('open'));
  await expect.poll(condition).toBe('False TooManyBytes');
  await untilState(await send(long('open'), { parentId: lab.calls('filling')[0] ?? '' }), 'SUCCESS');
  expect(await resultOf(held)).toEqual({});
  lab.open('filling');
});

describe('when the operator has reached its limit of unfinished Workflow objects for canvases that clients send', () => {
  const client = () => clientOf('site', 'plain');
  const waiting: string[] = [];
  const live = async (): Promise<number> => {
    const { items } = (await lab.cluster.api.expect('GET', `${namespaces}/site/workflows`)) as { items: Workflow[] };
    const own = items.filter(({ metadata }) => metadata.annotations?.['arpeggio.dev/celery-task-queue'] === 'plain');
    return own.filter(({ status }) => status?.finishedAt === undefined).length;
  };
  const untilWorkflow = async (id: string, state: string): Promise<void> => {
    await expect.poll(() => lab.isThere(`canvas-${id}`)).toBe(true);
    await lab.untilState(`canvas-${id}`, state);
  };

  beforeAll(async () => {
    for (let count = 0; count < 100; count += 1) waiting.push(await client().send(call('open', { queue: 'nobody' })));
  });

  test.each([
    { kind: 'a small canvas', canvas: chain([call('open'), call('open')]), end: 'SUCCESS' },
    { kind: 'a long canvas', canvas: long('open'), end: 'SUCCESS' },
    { kind: 'the call of a template', canvas: '"named"', end: 'SUCCESS' },
    { kind: 'a canvas that hides arguments', canvas: call('open', { argsrepr: '(***)' }), end: 'SUCCESS' },
    { kind: 'a canvas that fails', canvas: { task: 'fickle', args: ['shut'] }, end: 'FAILURE' },
  ])('$kind still starts at once, and gets its Workflow object when it ends', async ({ canvas, end }) => {
    const { send, untilState, condition } = client();
    const id = await send(canvas);
    await untilState(id, end);
    await untilWorkflow(id, end === 'SUCCESS' ? 'Succeeded' : 'Failed');
    await expect.poll(condition).toBe('True NoneHeld');
  });

  test('a result that the client has removed with `forget()` is not stored again when the canvas gets its Workflow', async () => {
    const { send, untilState, resultOf } = client();
    const id = await send(call('open'));
    await untilState(id, 'SUCCESS');
    await redis.resultKeys().del(`celery-task-meta-${id}`);
    await untilWorkflow(id, 'Succeeded');
    await untilState(await send(call('open')), 'SUCCESS');
    expect(await resultOf(id)).toEqual({});
  });

  test('a canvas that runs without a Workflow object gets one when another Workflow ends, also after a change of leader', async () => {
    const { send, untilState } = client();
    const first = await send(long('first'));
    const second = await send(call('second'));
    await Promise.all([lab.untilCalled('first'), lab.untilCalled('second')]);
    await expect.poll(live).toBe(100);
    await changeLeader();
    await lab.patch(`canvas-${waiting[0]}`, { cancel: true });
    await untilWorkflow(first, 'Running');
    expect([await live(), await lab.isThere(`canvas-${second}`)]).toEqual([100, false]);
    lab.open('first');
    await untilWorkflow(second, 'Running');
    lab.open('second');
    for (const id of [first, second]) await untilState(id, 'SUCCESS');
    expect([lab.calls('first').length, lab.calls('second').length]).toEqual([1, 1]);
  });

  test('an admission policy that rejects one Workflow stops neither that canvas nor the Workflows of other canvases', async () => {
    const { send, untilState } = client();
    const last = await send(call('open', { queue: 'nobody' }));
    await expect.poll(() => lab.isThere(`canvas-${last}`)).toBe(true);
    const refused = randomUUID();
    const undo = await refuseWorkflow(`canvas-${refused}`);
    await send(call('open'), { id: refused });
    await untilState(refused, 'SUCCESS');
    for (let count = 0; count < 2; count += 1) await untilWorkflow(await send(call('open')), 'Succeeded');
    expect(await lab.isThere(`canvas-${refused}`)).toBe(false);
    await undo();
  });

  test('a client starts a chain without the operator while an earlier run waits for its Workflow, and that chain gets one too', async () => {
    const sender = new Client({ ...lab.connection, canvasQueue: 'plain' });
    onTestFinished(() => sender.close());
    const site = await canvasClientIn(lab, 'site', lab.connection);
    const earlier = await client().send(call('open', { queue: 'nobody' }));
    await expect.poll(() => site.kindOf(earlier)).toBe('small');
    const routes = async () => site.brokerKeys.hget((await site.brokerKeys.keys('*:direct:plain'))[0] ?? '', 'routes');
    await expect.poll(routes).toContain('"gate"');
    await operator.stop();
    const step = sender.task<(gate: string) => unknown>('gate').si('open');
    const { id } = await chainOf(step, step).delay();
    await client().untilState(id, 'SUCCESS');
    operator = await operate();
    await untilWorkflow(id, 'Succeeded');
  });
});

test('a TaskQueue reports when its canvases cannot start because a ResourceQuota forbids creating their Workflows', async () => {
  const { send, untilState, condition } = clientOf('rabbit', 'quorum');
  const allow = await forbidWorkflows('rabbit');
  const id = await send(call('open'));
  await expect.poll(condition).toBe('False WorkflowsForbidden');
  await allow();
  await untilState(id, 'SUCCESS');
  await expect.poll(condition).toBe('True NoneHeld');
});

test('clients may bypass the operator only during a burst, and not while a ResourceQuota forbids Workflows', async () => {
  await lab.space.create('TaskQueue', 'burst', { canvases: {} });
  const { send, condition } = clientOf('site', 'burst');
  const keys = redis.brokerKeys();
  const routes = async () => keys.hget((await keys.keys('*:direct:burst'))[0] ?? '', 'routes');
  await expect.poll(routes).not.toBeNull();
  const allow = await forbidWorkflows('site');
  const ids = await Promise.all(Array.from({ length: 100 }, () => send(call('open', { queue: 'nobody' }))));
  await expect.poll(condition).toBe('False WorkflowsForbidden');
  await expect.poll(routes).toBeNull();

  const monitor = await redis.client().monitor();
  onTestFinished(() => monitor.disconnect());
  let wasReserved = false;
  monitor.on('monitor', (_, [command, key]: string[]) => {
    wasReserved ||= command === 'set' && key?.endsWith('over-quota:burst') === true;
  });
  await allow();
  for (const id of ids) await expect.poll(() => lab.isThere(`canvas-${id}`)).toBe(true);
  await expect.poll(() => wasReserved).toBe(true);
  await expect.poll(routes).toContain('"gate"');
  await expect.poll(() => redis.resultKeys().keys('*over-quota:burst')).toEqual([]);

  await operator.stop();
  const sender = new Client({ ...lab.connection, canvasQueue: 'burst' });
  onTestFinished(() => sender.close());
  const step = sender.task<(gate: string) => unknown>('gate').si('open');
  await chainOf(step, step).delay();
  expect(await keys.llen('burst')).toBe(1);
  operator = await operate();
});

/** Resolves to a function that removes the ResourceQuota. */
async function forbidWorkflows(namespace: string): Promise<() => Promise<unknown>> {
  const { api } = lab.cluster;
  const quotas = `/api/v1/namespaces/${namespace}/resourcequotas`;
  const hard = { 'count/workflows.arpeggio.dev': '0' };
  await api.expect('POST', quotas, { metadata: { name: 'none' }, spec: { hard } });
  await api.call('PATCH', `${quotas}/none/status`, { status: { hard, used: hard } }, 'application/merge-patch+json');
  await untilForbidden(namespace, 'probe');
  return () => api.expect('DELETE', `${quotas}/none`);
}

async function untilForbidden(namespace: string, name: string): Promise<void> {
  const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name }, spec: { task: 'a' } };
  const tried = () => lab.cluster.api.call('POST', `${namespaces}/${namespace}/workflows?dryRun=All`, workflow);
  await expect.poll(async () => (await tried()).status).toBe(403);
}

/** Resolves to a function that removes the policy. */
async function refuseWorkflow(name: string): Promise<() => Promise<unknown>> {
  const { api } = lab.cluster;
  const metadata = { name };
  const policies = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic';
  const rule = { apiGroups: ['arpeggio.dev'], apiVersions: ['*'], operations: ['CREATE'], resources: ['workflows'] };
  const validations = [{ expression: `object.metadata.name != '${name}'`, reason: 'Forbidden' }];
  await api.expect('POST', `${policies}ies`, {
    metadata,
    spec: { matchConstraints: { resourceRules: [rule] }, validations },
  });
  await api.expect('POST', `${policies}ybindings`, {
    metadata,
    spec: { policyName: name, validationActions: ['Deny'] },
  });
  await untilForbidden('site', name);
  return () => Promise.all(['ybindings', 'ies'].map((kind) => api.expect('DELETE', `${policies}${kind}/${name}`)));
}
