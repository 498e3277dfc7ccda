import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { readMemory } from '#io/redis/read-memory.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

const namespace = 'changing';
const patiently = { timeout: 90_000, interval: 200 };
let lab: WorkflowLab;
let operator: RunningOperator;
let redis: Redis;

beforeAll(async () => {
  lab = await openWorkflowLab(namespace);
  operator = await startTestOperator(lab.chart);
  redis = new Redis(lab.redis.url);
});
afterAll(async () => {
  redis.disconnect();
  await operator.stop();
  await lab.stop();
});

const merge = (path: string, body: object) => lab.cluster.api.call('PATCH', path, body, 'application/merge-patch+json');
const untilQueue = (name: string, reason: string) =>
  untilCondition(lab.cluster.api, { kind: 'TaskQueue', namespace, name, reason, withinMs: patiently.timeout });

test("steps left on a TaskQueue's previous broker and result store are reported, and run once the TaskQueue is switched back to that broker", async () => {
  const connection = lab.redis.connection(1);
  const other = {
    metadata: { name: 'other' },
    type: 'arpeggio.dev/connection',
    stringData: connection,
  };
  await lab.cluster.api.expect('POST', `/api/v1/namespaces/${namespace}/secrets`, other);
  const moveTo = (connection: string) => merge(objectPath('TaskQueue', namespace, 'nobody'), { spec: { connection } });
  await untilQueue('nobody', 'Ready');
  await lab.space.create('Workflow', 'sent', { task: 'square', args: [3], queue: 'nobody' });
  await expect.poll(() => lab.brokerKeys.llen('nobody'), patiently).toBe(1);

  await moveTo('other');
  const told = "1 task waits in the TaskQueue's previous location, queue nobody of connection arpeggio";
  expect(await untilQueue('nobody', 'TasksLeftBehind')).toMatchObject({
    status: 'True',
    message: expect.stringContaining(told) as string,
  });
  expect((await lab.untilState('sent', 'QueueMoved')).conditions?.[0]?.message).toContain(told);
  await expect.poll(async () => (await lab.eventsOf('sent')).join(), patiently).toContain('QueueMoved');
  // The run would never hear a result in the other database.
  await lab.space.create('Workflow', 'due', {
    chain: [
      { task: 'square', args: [2] },
      { task: 'square', queue: 'nobody' },
    ],
  });
  await lab.untilState('due', 'QueuesWithDifferentResults');

  await moveTo('arpeggio');
  await lab.untilState('sent', 'Running');
  const worker = await lab.startWorker({ queues: 'nobody', podUid: 'pod-2' });
  expect(await lab.untilState('sent', 'Succeeded')).toMatchObject({ result: 9 });
  expect(await lab.untilState('due', 'Succeeded')).toMatchObject({ result: 16 });
  await worker.stop('SIGTERM');
});

test('when the connection Secret changes, the operator annotates the old pods, so that the kubelet refreshes their mounted copy of the Secret', async () => {
  await lab.space.create('TaskQueue', 'served', {});
  await lab.space.create('WorkerPool', 'served', { queues: ['served'], image: 'none', replicas: 1 });
  type Pods = {
    items: { metadata: { name: string; annotations: Record<string, string> }; status: { phase: string } }[];
  };
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const first = async () => ((await lab.cluster.api.expect('GET', pods)) as Pods).items[0];
  await expect.poll(async () => (await first())?.status.phase, patiently).toBe('Running');
  await expect
    .poll(
      async () => (await readObject(lab.cluster.api, 'WorkerPool', namespace, 'served')).status?.['replicas'],
      patiently,
    )
    .toBe(1);
  const old = `${pods}/${(await first())?.metadata.name ?? ''}`;
  await merge(old, { metadata: { finalizers: ['arpeggio.dev/test'] } });
  await merge(`/api/v1/namespaces/${namespace}/secrets/arpeggio`, { stringData: { prioritySeparator: ':' } });
  const deployment = `/apis/apps/v1/namespaces/${namespace}/deployments/served`;
  type Template = { spec: { template: Pods['items'][number] } };
  const versionOf = ({ metadata }: Pods['items'][number]) => metadata.annotations['arpeggio.dev/connection-version'];
  const wanted = async () => versionOf(((await lab.cluster.api.expect('GET', deployment)) as Template).spec.template);
  const readOld = async () => (await lab.cluster.api.expect('GET', old)) as Pods['items'][number];
  await expect.poll(wanted, patiently).not.toBe(versionOf(await readOld()));
  const { annotations } = (await readOld()).metadata;
  await merge(old, { metadata: { finalizers: null } });
  expect(annotations['arpeggio.dev/refreshed-for-connection']).toBe(await wanted());
});

test('a Redis that refuses new clients is reported by its TaskQueues, by `kubectl arpeggio doctor` and by `kubectl arpeggio why`', async () => {
  await lab.space.create('Workflow', 'refused', { task: 'gate', args: ['refused'] });
  await lab.untilCalled('refused');
  await lab.untilState('refused', 'Running');
  await redis.config('SET', 'maxclients', 1);
  try {
    expect((await untilQueue('default', 'RedisRefusesClients')).message).toContain('raise maxclients');
    const queue = (await lab.cluster.api.expect('GET', objectPath('TaskQueue', namespace, 'default'))) as TaskQueue;
    expect(queue.status?.redisServers).toMatchObject([{ roles: ['Broker', 'Results'], maxClients: 1 }]);
    expect(findTroubles({ queues: [queue] }).map(({ why }) => why.cause)).toContain('RedisRefusesClients');
    const run = async () => (await lab.cluster.api.expect('GET', lab.pathOf('refused'))) as Workflow;
    const why = async () => JSON.stringify(whyWorkflow(await run(), { queues: [queue] }));
    await expect.poll(why, patiently).toContain('RedisRefusesClients');
    lab.open('refused');
    await lab.untilState('refused', 'Succeeded');
  } finally {
    await redis.config('SET', 'maxclients', 900);
  }
  await untilQueue('default', 'Ready');
});

test('a Redis whose memory is at least 80 percent full is reported, together with what uses the memory', async () => {
  const queue = { kind: 'TaskQueue', namespace, name: 'default', type: 'RedisMemoryAvailable' } as const;
  const untilMemory = (reason: string) => untilCondition(lab.cluster.api, { ...queue, reason, withinMs: 90_000 });
  expect(await untilMemory('NoMemoryLimit')).toMatchObject({ status: 'Unknown' });
  await lab.brokerKeys.lpush('nobody', ...Array.from({ length: 4_000 }, () => 'x'.repeat(4_000)));
  const depth = async () => await lab.cluster.api.expect('GET', objectPath('TaskQueue', namespace, 'nobody'));
  await expect.poll(depth, patiently).toMatchObject({ status: { waiting: 4_000 } });
  const { usedBytes = 0 } = await readMemory(redis);
  await redis.config('SET', 'maxmemory', Math.round(usedBytes / 0.88));
  const { status, message } = await untilMemory('RedisNearlyFull');
  expect(status).toBe('False');
  expect(message).toMatch(/uses \d\d % of its maxmemory .* about 1\d MiB for 4000 waiting tasks in queue nobody/);
  expect(message).toContain('Raise maxmemory, or pause the senders');

  await redis.config('SET', 'maxmemory', '1');
  await expect(redis.set('refused', '')).rejects.toThrow('OOM');
  expect((await readMemory(redis)).oomErrors).toBeGreaterThan(0);
  await redis.config('SET', 'maxmemory', '0');
  await lab.brokerKeys.del('nobody');
});

test('a Redis with an eviction policy causes a warning, and another once it has evicted keys, while its TaskQueues stay ready', async () => {
  await redis.config('SET', 'maxmemory-policy', 'volatile-lru');
  await redis.config('SET', 'maxmemory', '1gb');
  const warned = await untilQueue('default', 'RedisMayEvict');
  expect(warned.status).toBe('True');
  expect(warned.message).toContain('has maxmemory-policy volatile-lru, so it deletes results and past runs');
  expect(await lab.space.run('goes-on', { task: 'square', args: [4] })).toMatchObject({ result: 16 });

  await redis.config('SET', 'maxmemory', '1');
  await expect.poll(() => redis.info('stats'), patiently).toMatch(/evicted_keys:[1-9]/);
  await redis.config('SET', 'maxmemory', '0');
  expect(await untilQueue('default', 'KeysEvicted')).toMatchObject({ status: 'True' });
});
