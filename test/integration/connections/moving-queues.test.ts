import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parsePartitions } from '#core/resources/partitions-codec.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { partitionsAnnotation } from '#io/kube/shared-lease.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { withBroker, withPort, type TestConnection } from '../../support/connection.ts';
import { operatorName, operatorNamespace } from '../../support/kubernetes/chart.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { openFaultyProxy } from '../../support/network/faulty-proxy.ts';
import { startTestOperator } from '../../support/operator.ts';
import { amqpMessage } from '../../support/rabbitmq/amqp-messages.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

const namespace = 'moving';
const patiently = { timeout: 60_000 };
const rabbit = rabbitFixture();
let lab: WorkflowLab;
let operator: RunningOperator;
let transport: AmqpTransport;

beforeAll(async () => {
  lab = await openWorkflowLab(namespace);
  operator = await startTestOperator(lab.chart);
  transport = openAmqp({ address: rabbit.address, name: 'test' });
  await connect('rabbit', connectionNamed('rabbit'));
});
afterAll(async () => {
  await Promise.all([operator.stop(), transport.close()]);
  await lab.stop();
});

const connectionNamed = (name: string) => withBroker(lab.connection, name === 'rabbit' ? rabbit.url : undefined);
const connect = (name: string, stringData: TestConnection) =>
  lab.cluster.api.expect('POST', `/api/v1/namespaces/${namespace}/secrets`, {
    metadata: { name },
    type: 'arpeggio.dev/connection',
    stringData,
  });
const statusOf = async (name: string) => (await readObject(lab.cluster.api, 'TaskQueue', namespace, name)).status;
const untilStatus = (name: string, status: object) =>
  expect.poll(() => statusOf(name), patiently).toMatchObject(status);
const change = (name: string, spec: object) =>
  lab.cluster.api.call('PATCH', objectPath('TaskQueue', namespace, name), { spec }, 'application/merge-patch+json');

async function openQueue(name: string, spec: object): Promise<void> {
  await lab.space.create('TaskQueue', name, spec);
  await untilStatus(name, { waiting: 0 });
}

async function send(connection: string, queue: string, texts: readonly string[]): Promise<void> {
  if (connection === 'rabbit') await transport.publish(texts.map((text) => ({ queue, priority: 0, text })));
  else await lab.brokerKeys.lpush(queue, ...texts);
}

async function takeAll(connection: string, queue: string): Promise<readonly string[]> {
  if (connection !== 'rabbit') return (await lab.brokerKeys.lrange(queue, 0, -1)).toReversed();
  const reader = transport.tap(queue);
  const texts: string[] = [];
  for (let [next] = (await reader.take(1)).deliveries; next; [next] = (await reader.take(1)).deliveries)
    texts.push(next.text);
  await reader.close();
  return texts;
}

describe('a TaskQueue that changes its location', () => {
  test.each([
    { from: 'arpeggio', to: 'arpeggio' },
    { from: 'rabbit', to: 'rabbit' },
    { from: 'arpeggio', to: 'rabbit' },
    { from: 'rabbit', to: 'arpeggio' },
  ])('takes its waiting and delayed tasks and its dead letters along: $from → $to', async ({ from, to }) => {
    const name = `${from}-${to}`;
    const queueName = from === to ? `${name}-new` : name;
    await openQueue(name, { connection: from, etaWaitsIn: 'Redis' });
    const eta = new Date(Date.now() + 3_600_000).toISOString();
    await send(from, name, [amqpMessage(name, 'later').text.replace('"eta":null', `"eta":"${eta}"`)]);
    const worker = await lab.startWorker({ connection: connectionNamed(from), queues: name, podUid: name });
    await untilStatus(name, { waiting: 0, scheduled: 1 });
    await worker.stop('SIGTERM');
    const ids = Array.from({ length: 250 }, (_, at) => `task-${at}`);
    await send(
      from,
      name,
      ids.map((id) => amqpMessage(name, id).text),
    );
    const letter = { reason: 'Failed', at: new Date().toISOString(), text: amqpMessage(name, 'dead').text };
    await brokerKeysOf(connectionNamed(from)).lpush(`arp:dead:${name}`, JSON.stringify(letter));
    await untilStatus(name, { waiting: 250, dead: 1 });

    await change(name, { connection: to, queueName });
    await untilStatus(name, { waiting: 251, dead: 1, movedFrom: [{ connection: from, queueName: name, waiting: 0 }] });
    // The delayed task may arrive at any place.
    const moved = (await takeAll(to, queueName))
      .toSorted((one, other) => Number(one.includes(eta)) - Number(other.includes(eta)))
      .map((text) => JSON.parse(text) as Record<string, never>);
    const properties = { delivery_info: { routing_key: queueName } };
    expect(moved).toMatchObject([...ids.map((id) => ({ headers: { id }, properties })), { headers: { eta } }]);
    const [dead = ''] = await brokerKeysOf(connectionNamed(to)).lrange(`arp:dead:${queueName}`, 0, -1);
    expect(JSON.parse((JSON.parse(dead) as typeof letter).text)).toMatchObject({ properties });
  });

  test('gets a pod for the moved tasks if its pool is at zero, and a step among them runs once', async () => {
    await openQueue('steps', {});
    const pool = { queues: ['steps'], image: 'none', autoscaling: { maxReplicas: 1 }, paused: true };
    await lab.space.create('WorkerPool', 'steps', pool);
    await openQueue('rival', { routes: ['contested'] });
    await lab.space.create('Workflow', 'sent', { task: 'gate', args: [1, 'moved'], queue: 'steps' });
    await untilStatus('steps', { waiting: 1 });
    await change('steps', { queueName: 'steps-new', routes: ['contested'] });
    // The route conflict delays the move for longer than the engine needs to take a missing step for lost.
    await sleep(15_000);
    expect(await statusOf('steps')).toMatchObject({ waiting: 0, movedFrom: [{ waiting: 1 }] });
    await change('steps', { routes: null });
    await untilStatus('steps', { waiting: 1, movedFrom: [{ waiting: 0 }] });
    const poolPath = objectPath('WorkerPool', namespace, 'steps');
    await lab.cluster.api.call('PATCH', poolPath, { spec: { paused: false } }, 'application/merge-patch+json');
    const replicas = async () =>
      (await readObject(lab.cluster.api, 'WorkerPool', namespace, 'steps')).status?.['replicas'];
    await expect.poll(replicas, patiently).toBe(1);
    lab.open('moved');
    const worker = await lab.startWorker({ queues: 'steps-new', podUid: 'pod-2' });
    await lab.untilState('sent', 'Succeeded');
    await worker.stop('SIGTERM');
    expect(lab.calls('moved')).toHaveLength(1);
  });

  test('keeps its tasks out of a queue whose name is taken, and moves them after the next change', async () => {
    await openQueue('first', {});
    await openQueue('second', {});
    await send('arpeggio', 'second', [amqpMessage('second', 'mine').text]);
    await change('second', { queueName: 'first' });
    await untilStatus('second', { movedFrom: [{ waiting: 1 }] });
    await send('arpeggio', 'second', [amqpMessage('second', 'also mine').text]);
    await untilStatus('second', { movedFrom: [{ waiting: 2 }] });
    await change('second', { queueName: 'third' });
    await untilStatus('second', { queueName: 'third', waiting: 2 });
  });

  test('leaves the tasks of a queue that a TaskQueue of another connection names', async () => {
    await connect('alias', lab.connection);
    await openQueue('shared', {});
    await openQueue('heir', { connection: 'alias', queueName: 'shared' });
    await send('arpeggio', 'shared', [amqpMessage('shared', 'stays').text]);
    await change('shared', { queueName: 'shared-new' });
    await untilStatus('shared', { queueName: 'shared-new', waiting: 0 });
    expect(await statusOf('shared')).not.toHaveProperty('movedFrom');
    expect(await lab.brokerKeys.llen('shared')).toBe(1);
  });

  test("takes nothing along from a queue that it was refused because its key is another namespace's", async () => {
    const { keyPrefix = '', resultKeyPrefix = '' } = lab.connection;
    const theirs = { ...lab.connection, keyPrefix: `${keyPrefix}eu-`, resultKeyPrefix: `${resultKeyPrefix}eu-` };
    const neighbour = await openTestNamespace(lab.cluster.api, 'neighbour', theirs);
    await neighbour.create('TaskQueue', 'mail', {});
    await untilCondition(lab.cluster.api, { kind: 'TaskQueue', namespace: 'neighbour', name: 'mail', reason: 'Ready' });
    await send('arpeggio', 'eu-mail', [amqpMessage('mail', 'private').text]);
    await lab.space.create('TaskQueue', 'curious', { queueName: 'eu-mail' });
    await untilCondition(lab.cluster.api, { kind: 'TaskQueue', namespace, name: 'curious', reason: 'ConnectionTaken' });
    await change('curious', { queueName: 'curious' });
    await untilStatus('curious', { queueName: 'curious', waiting: 0 });
    expect(await statusOf('curious')).not.toHaveProperty('movedFrom');
    expect(await lab.brokerKeys.llen('eu-mail')).toBe(1);
  });

  test.each(['arpeggio', 'rabbit'])(
    'leaves its tasks to a worker outside pools, also while that restarts: %s',
    async (connection) => {
      const name = `served-${connection}`;
      await openQueue(name, { connection });
      const held = amqpMessage(name, 'held').text;
      if (connection === 'rabbit') await send(connection, name, [held]);
      // A busy Celery worker: a consumer whose prefetch is used up, or an entry in kombu's hash.
      const consumer = transport.channel(async (channel) => {
        await channel.prefetch(1);
        if (connection === 'rabbit') await channel.consume(name, () => undefined);
      });
      if (connection !== 'rabbit') await lab.brokerKeys.hset('unacked', 'tag', `[${held}, "", "${name}"]`);
      await send(connection, name, [amqpMessage(name, 'waits').text]);
      await untilStatus(name, { waiting: 1 });
      await change(name, { queueName: `${name}-new` });
      await untilStatus(name, { waiting: 0, movedFrom: [{ waiting: 1 }] });
      await Promise.all([consumer.close(), lab.brokerKeys.hdel('unacked', 'tag')]);
      if (connection !== 'rabbit') await send(connection, name, [held]);
      await untilStatus(name, { movedFrom: [{ waiting: 2 }] });
      await send(connection, name, [amqpMessage(name, 'later').text]);
      await untilStatus(name, { waiting: 0, movedFrom: [{ waiting: 3 }] });
    },
  );

  test('watches the old queue beyond an hour while a worker holds a countdown of it', async () => {
    await openQueue('holding', { connection: 'rabbit', etaWaitsIn: 'Worker' });
    const eta = new Date(Date.now() + 86_400_000).toISOString();
    await send('rabbit', 'holding', [amqpMessage('holding', 'later').text.replace('"eta":null', `"eta":"${eta}"`)]);
    const worker = await lab.startWorker({ connection: connectionNamed('rabbit'), queues: 'holding', podUid: 'old' });
    await untilStatus('holding', { waiting: 0, scheduledInRabbitMQ: 1 });
    await change('holding', { queueName: 'holding-new' });
    await untilStatus('holding', { movedFrom: [{ waiting: 0 }] });
    await operator.stop();
    const movedFrom = ['holding', 'empty'].map((queueName) => ({
      connection: 'rabbit',
      queueName,
      at: '2020-01-01T00:00:00Z',
    }));
    await transport.prepare({ queue: 'empty' });
    const path = `${objectPath('TaskQueue', namespace, 'holding')}/status`;
    await lab.cluster.api.call('PATCH', path, { status: { movedFrom } }, 'application/merge-patch+json');
    operator = await startTestOperator(lab.chart);
    await untilStatus('holding', { movedFrom: [{ queueName: 'holding', waiting: 0 }] });
    await worker.stop('SIGTERM');
  });

  test('follows the change if the old broker does not answer, says so, and moves the tasks when it does', async () => {
    const proxy = await openFaultyProxy(rabbit.address.port);
    await connect('fading', withBroker(lab.connection, withPort(rabbit.url, proxy.port)));
    await openQueue('faded', { connection: 'fading' });
    await send('rabbit', 'faded', [amqpMessage('faded', 'waits').text]);
    proxy.pointNewAt(await freePort());
    proxy.disconnect();
    await change('faded', { connection: 'arpeggio' });
    const ready = await untilCondition(lab.cluster.api, {
      kind: 'TaskQueue',
      namespace,
      name: 'faded',
      reason: 'TasksLeftBehind',
    });
    expect(ready).toMatchObject({
      status: 'True',
      message: expect.stringContaining('fading, does not answer') as string,
    });
    proxy.pointNewAt(rabbit.address.port);
    await untilStatus('faded', { waiting: 1, movedFrom: [{ waiting: 0 }] });
    await lab.cluster.api.expect('DELETE', `/api/v1/namespaces/${namespace}/secrets/fading`);
    await expect.poll(() => statusOf('faded'), patiently).not.toHaveProperty('movedFrom');
    proxy.close();
  });
});

describe('with two operators, and the same queue names in a namespace of each', () => {
  const others = ['team-a', 'team-b'];
  let second: RunningOperator;
  const ownersOf = async (): Promise<ReadonlySet<string | undefined>> => {
    const path = `/apis/coordination.k8s.io/v1/namespaces/${operatorNamespace}/leases/${operatorName}`;
    const { metadata } = (await lab.cluster.api.expect('GET', path)) as KubeObject;
    const { owners, moves } = parsePartitions(metadata.annotations?.[partitionsAnnotation] ?? '');
    return new Set(moves.size > 0 ? [] : [namespace, ...others].map((each) => owners.get(each)));
  };

  beforeAll(async () => {
    second = await startTestOperator(lab.chart, { environment: { ARPEGGIO_POD_NAME: 'second-operator' } });
    for (const [at, name] of others.entries()) {
      const own = lab.redis.connection(at + 1);
      const space = await openTestNamespace(lab.cluster.api, name, own);
      const secret = { metadata: { name: 'rabbit' }, type: 'arpeggio.dev/connection' };
      const stringData = withBroker(own, rabbit.url);
      await lab.cluster.api.expect('POST', `/api/v1/namespaces/${name}/secrets`, { ...secret, stringData });
      for (const queue of ['celery', 'celery-rabbit', 'keyed']) await space.create('TaskQueue', queue, {});
      await space.create('TaskQueue', name, { connection: 'rabbit' });
      await untilCondition(lab.cluster.api, { kind: 'TaskQueue', namespace: name, name, reason: 'Ready' });
    }
    await until('both operators serve some of the namespaces', 90_000, async () => (await ownersOf()).size === 2);
  });
  afterAll(() => second.stop());

  test.each([
    { name: 'celery', connection: 'arpeggio' },
    { name: 'celery-rabbit', connection: 'rabbit' },
  ])('a renamed queue takes its tasks along: $connection', async ({ name, connection }) => {
    await openQueue(name, { connection });
    await send(connection, name, [amqpMessage(name, 'moves').text]);
    await change(name, { queueName: `${name}-new` });
    await untilStatus(name, { queueName: `${name}-new`, waiting: 1, movedFrom: [{ waiting: 0 }] });
  });

  test.each(others)('a renamed queue leaves its tasks to %s, which has it in the same virtual host', async (name) => {
    await openQueue(name, { connection: 'rabbit' });
    await send('rabbit', name, [amqpMessage(name, 'stays').text]);
    await change(name, { queueName: `${name}-new` });
    await untilStatus(name, { queueName: `${name}-new`, waiting: 0 });
    expect(await statusOf(name)).not.toHaveProperty('movedFrom');
    expect(await takeAll('rabbit', name)).toHaveLength(1);
  });

  test('the parked tasks of a deleted TaskQueue return to its queue', async () => {
    await lab.space.create('WorkerPool', 'keyed', { queues: ['keyed'], image: 'none', replicas: 0 });
    await openQueue('keyed', { perKey: { key: 'kwargs.tenant' } });
    await send('arpeggio', 'keyed', [amqpMessage('keyed', 'parked').text]);
    await expect.poll(() => lab.brokerKeys.llen('keyed'), patiently).toBe(0);
    await lab.cluster.api.expect('DELETE', objectPath('TaskQueue', namespace, 'keyed'));
    await expect.poll(() => lab.brokerKeys.llen('keyed'), patiently).toBe(1);
  });
});
