import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { ResourceKind } from '#core/resources/api-group.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { call } from '../../conformance/keyed-queues/keyed-queues-lab.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { chain, canvasClientIn } from '../../support/runs/canvas-client.ts';
import { operatorNamespace } from '../../support/kubernetes/chart.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { startTestOperator } from '../../support/operator.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** What the operator does for queues with `perKey` or `unique`. */

const namespace = 'keyed';
const patiently = { timeout: 90_000, interval: 200 };
const mutex = { perKey: { key: 'args[0]', maxInFlight: 1 } };

let lab: WorkflowLab;
let operator: RunningOperator;
let worker: WorkerProcess;

async function operate(): Promise<void> {
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });
}

beforeAll(async () => {
  lab = await openWorkflowLab(namespace);
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  [worker] = await Promise.all([
    lab.startWorker({ queues: 'turns,merging,plain,small,resting', concurrency: 12, podUid: 'pod-2' }),
    operate(),
  ]);
});
afterAll(async () => {
  await Promise.all([operator.stop(), worker.stop('SIGKILL')]);
  await lab.stop();
});

/** `expect.poll` does not work in tests that run side by side. */
const soon = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, patiently);
const statusOf = async (kind: ResourceKind, name: string) =>
  (await readObject(lab.cluster.api, kind, namespace, name)).status;
const untilQueue = (name: string, status: object) =>
  soon(async () => expect(await statusOf('TaskQueue', name)).toMatchObject(status));
const untilReason = (kind: ResourceKind, name: string, reason: string) =>
  untilCondition(lab.cluster.api, { kind, namespace, name, reason });
const remove = (kind: ResourceKind, name: string) =>
  lab.cluster.api.expect('DELETE', objectPath(kind, namespace, name));

/** A queue with a pool, whose rules the workers know. */
async function openQueue(name: string, spec: object, pool: object = { replicas: 0 }): Promise<void> {
  await lab.space.create('TaskQueue', name, spec);
  await lab.space.create('WorkerPool', name, { queues: [name], image: 'none', concurrency: 1, ...pool });
  await untilQueue(name, { parked: 0 });
}

const step = (queue: string, key: string, gate: string) => ({ task: 'gate', args: [key, gate], queue });
const messagesOf = (keys: readonly string[], task = 'gate'): string[] =>
  keys.map((key, at) => call(`${key}-${at}`, `["${key}", "open"]`, '{}', { task }));
const patchQueue = (name: string, spec: object) =>
  lab.cluster.api.call('PATCH', objectPath('TaskQueue', namespace, name), { spec }, 'application/merge-patch+json');

/** A connection to the same Redis, with a prefix of its own. */
async function connect(name: string): Promise<void> {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name }, type: 'arpeggio.dev/connection' };
  const stringData = { ...lab.connection, keyPrefix: `${name}:` };
  await lab.cluster.api.expect('POST', `/api/v1/namespaces/${namespace}/secrets`, { ...secret, stringData });
}

const times = <T>(count: number, each: T): T[] => Array.from({ length: count }, () => each);

describe.concurrent('a TaskQueue with per-key limits or deduplication', () => {
  test('does not make tasks with other keys wait behind a backlog of tasks for one key', async () => {
    await openQueue('turns', mutex);
    const group = [...times(300, step('turns', 'loud', 'loud')), step('turns', 'late', 'late')];
    await lab.space.create('Workflow', 'loud', { group });
    await lab.untilCalled('late');
    lab.open('quiet');
    await lab.space.create('Workflow', 'quiet', {
      chain: times(2, { ...step('turns', 'q', 'quiet'), immutable: true }),
    });
    await lab.untilState('quiet', 'Succeeded');
    await lab.space.create('Workflow', 'impatient', { ...step('turns', 'loud', 'loud'), waitLimit: '1s' });
    expect((await lab.untilState('impatient', 'Failed')).failures?.[0]?.message).toContain(
      'delayed by a per-key limit',
    );
    await untilQueue('turns', { waiting: 299, parked: 299, startable: 0, held: 0, inFlight: 2 });
    await lab.patch('loud', { cancel: true });
    await lab.untilState('loud', 'Cancelled');
    await untilQueue('turns', { waiting: 0, parked: 0 });
    expect(lab.calls('loud')).toHaveLength(1);
  });

  test('holds back the tasks of a suspended Workflow until it is resumed, while other tasks with the same key run', async () => {
    await openQueue('resting', mutex);
    const group = [step('resting', 'a', 'first'), ...times(50, step('resting', 'a', 'rest'))];
    await lab.space.create('Workflow', 'resting', { group });
    await lab.untilCalled('first');
    await untilQueue('resting', { parked: 50 });
    await lab.patch('resting', { suspend: true });
    await soon(async () => expect(await lab.brokerKeys.zcard('arp:lines:resting$aside')).toBe(50));
    for (const gate of ['first', 'rest', 'beside']) lab.open(gate);
    await lab.space.create('Workflow', 'beside', step('resting', 'a', 'beside'));
    await lab.untilState('beside', 'Succeeded');
    expect(lab.calls('rest')).toEqual([]);
    await lab.patch('resting', { suspend: false });
    await lab.untilState('resting', 'Succeeded');
    expect(lab.calls('rest')).toHaveLength(50);
  });

  test('gives a duplicate Workflow step the result of the equal call that ran, and counts the duplicate', async () => {
    await openQueue('merging', { unique: [{ task: 'gate' }] });
    await lab.space.create('Workflow', 'survivor', step('merging', 'a', 'equal'));
    await lab.untilCalled('equal');
    await lab.space.create('Workflow', 'merged', step('merging', 'a', 'equal'));
    await untilQueue('merging', { waiting: 1, parked: 1, startable: 0, merged: 1 });
    lab.open('equal');
    expect(await lab.untilState('merged', 'Succeeded')).toMatchObject({ result: 'equal' });
    expect(lab.calls('equal')).toHaveLength(1);
    const metrics = async () => (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text();
    await soon(async () => expect(await metrics()).toMatch(/^arpeggio_queue_merged_total\{[^}]*"merging"[^}]*\} 1$/m));
  });

  test('gives a duplicate Workflow step the result of an equal task that a client sent directly', async () => {
    await openQueue('plain', { unique: [{ task: 'gate' }] });
    await lab.brokerKeys.lpush('plain', call('by-delay', '["a", "shared"]', '{}', { task: 'gate' }));
    await lab.untilCalled('shared');
    await lab.space.create('Workflow', 'joining', step('plain', 'a', 'shared'));
    await untilQueue('plain', { parked: 1, merged: 1 });
    lab.open('shared');
    expect(await lab.untilState('joining', 'Succeeded')).toMatchObject({ result: 'shared' });
    expect(lab.calls('shared')).toHaveLength(1);
  });

  test("does not make a client's chain wait behind a backlog of chains that have another key", async () => {
    await openQueue('small', mutex);
    const site = await canvasClientIn(lab, namespace, lab.connection);
    await site.letWorkersDrive('small');
    const runOf = (key: string, gate: string) => {
      const task = { task: 'gate', args: [key, gate], immutable: true, options: { queue: 'small' } };
      return chain(task, task);
    };
    const loud = await Promise.all(times(80, runOf('loud', 'many')).map((canvas) => site.send(canvas)));
    await untilQueue('small', { parked: 79, held: 0 });
    lab.open('single');
    const quiet = await site.send(runOf('quiet', 'single'));
    await soon(async () => expect(await site.resultOf(quiet)).toMatchObject({ status: 'SUCCESS' }));
    await soon(async () => expect(await site.hasEndedSmall(quiet)).toBe(true));
    lab.open('many');
    for (const id of loud) await soon(async () => expect(await site.resultOf(id)).toMatchObject({ status: 'SUCCESS' }));
    expect(lab.calls('many')).toHaveLength(160);
  });

  test('scales its WorkerPool up only for tasks that the limits allow to start', async () => {
    const unique = [{ task: 'calm', debounce: '1h' }];
    await openQueue('cold', { ...mutex, unique }, { autoscaling: { maxReplicas: 4 } });
    const calm = messagesOf(['c', 'c', 'd'], 'calm');
    await lab.brokerKeys.lpush('cold', ...calm);
    await untilQueue('cold', { waiting: 3, parked: 3, startable: 0, merged: 1 });
    const others = messagesOf([...times(1_000, 'a'), 'b']);
    await lab.brokerKeys.lpush('cold', ...others);
    await untilQueue('cold', { waiting: 1_004, parked: 1_004, startable: 2 });
    await soon(async () =>
      expect(await statusOf('WorkerPool', 'cold')).toMatchObject({ lastDecision: { replicas: 2 } }),
    );
    const broker = new RedisBroker(brokerOf(lab.connection));
    expect(await broker.find('cold', new Set(['c-1', 'a-500', 'gone']))).toEqual(new Set(['c-1', 'a-500']));
    await patchQueue('cold', { perKey: null, unique: null });
    await soon(async () => expect(await lab.brokerKeys.keys('arp:lines:cold*')).toEqual([]));
    expect((await lab.brokerKeys.lrange('cold', 0, -1)).toReversed()).toEqual([...calm, ...others]);
  });

  test.each([
    { name: 'renamed', spec: { queueName: 'other-name' } },
    { name: 'moved', spec: { connection: 'elsewhere' } },
  ])(
    'moves tasks that wait for a per-key limit to the new broker queue when the TaskQueue is $name',
    async ({ name, spec }) => {
      if (spec.connection !== undefined) await connect(spec.connection);
      await openQueue(name, mutex);
      const messages = messagesOf(times(250, 'a'));
      await lab.brokerKeys.lpush(name, ...messages);
      await untilQueue(name, { parked: 250 });
      await patchQueue(name, spec);
      await untilQueue(name, { parked: 250, movedFrom: [{ queueName: name, waiting: 0 }] });
      expect(await lab.brokerKeys.llen(name)).toBe(0);
    },
  );

  test('reports the name, but never the value, of a message header that keeps equal calls from being merged', async () => {
    await openQueue('headers', { ...mutex, unique: [{ task: 'other' }, { task: 'work', ignoreHeaders: ['locale'] }] });
    const calls = Array.from({ length: 30 }, (_, at) => call(`h-${at}`, '["a"]', '{}', { sent_at: `secret-${at}` }));
    const keyless = Array.from({ length: 25 }, (_, at) => call(`k-${at}`, '[]', '{}', { task: 'keyless' }));
    await lab.brokerKeys.lpush('headers', ...calls, ...keyless);
    await untilReason('TaskQueue', 'headers', 'HeaderPreventsMerging');
    await untilQueue('headers', {
      missingKey: 25,
      keyed: 55,
      separatedByHeader: [{ task: 'work', header: 'sent_at' }],
    });
    const queue = (await readObject(lab.cluster.api, 'TaskQueue', namespace, 'headers')) as unknown as TaskQueue;
    expect(JSON.stringify(queue)).not.toContain('secret');
    const answers = flattenWhy(whyQueue(queue));
    expect(answers.map(({ sentence }) => sentence).join()).toContain('25 of 55 messages');
    const command = answers.find(({ sentence }) => sentence.includes('header sent_at differs'))?.command ?? '';
    const patch: unknown = JSON.parse(/ -p '(.*)'$/.exec(command)?.[1] ?? '');
    await lab.cluster.api.call(
      'PATCH',
      objectPath('TaskQueue', namespace, 'headers'),
      patch,
      'application/json-patch+json',
    );
    await untilQueue('headers', {
      merged: 29,
      conditions: expect.arrayContaining([expect.objectContaining({ reason: 'Ready' })]) as unknown,
    });
  });

  test('is not ready while a Redis error prevents moving its messages into their per-key queues', async () => {
    await openQueue('faulty', mutex);
    await lab.brokerKeys.set('arp:lines:faulty$workers', 'no sorted set');
    expect(await untilReason('TaskQueue', 'faulty', 'SortingFails')).toMatchObject({ status: 'False' });
    await lab.brokerKeys.del('arp:lines:faulty$workers');
    await untilReason('TaskQueue', 'faulty', 'Ready');
  });
});

test('tasks that wait for a per-key limit return to the broker queue even if their TaskQueue is deleted while no operator runs', async () => {
  const { api } = lab.cluster;
  await connect('lone');
  await lab.space.create('TaskQueue', 'lone', { connection: 'lone', perKey: { key: 'kwargs.tenant' } });
  await untilReason('TaskQueue', 'lone', 'KeyRulesNotKept');
  const messages = messagesOf(times(450, 'a'));
  await brokerOf(lab.connection).client.lpush('lone:lone', ...messages);
  await untilQueue('lone', { waiting: 450 });
  expect(await brokerOf(lab.connection).client.llen('lone:lone')).toBe(450);
  await lab.space.create('WorkerPool', 'lone', { queues: ['lone'], image: 'none', replicas: 0 });
  await untilReason('TaskQueue', 'lone', 'KeyNotFound');
  await untilQueue('lone', { parked: 450 });
  await remove('WorkerPool', 'lone');
  await untilReason('TaskQueue', 'lone', 'ParkedWithoutPool');
  const remembered = async () =>
    JSON.stringify(await api.expect('GET', `/api/v1/namespaces/${operatorNamespace}/configmaps`));
  await soon(async () => expect(await remembered()).toContain(`${namespace}_lone`));
  await operator.stop();
  await remove('TaskQueue', 'lone');
  await operate();
  await soon(async () => expect(await brokerOf(lab.connection).client.llen('lone:lone')).toBe(450));
  expect((await brokerOf(lab.connection).client.lrange('lone:lone', 0, -1)).toReversed()).toEqual(messages);
});
