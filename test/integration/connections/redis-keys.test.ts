import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { decodeTaskId, shardOf } from '#core/base/task-id.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { ignoredResultsHeader } from '#core/runs/worker-driven/step-claim.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { readSlots, readTexts } from '#io/runs/redis/read-slots.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { plainConnection } from '../../support/connection.ts';
import { chain, nameOf, canvasClientIn, type CanvasTestClient } from '../../support/runs/canvas-client.ts';
import { startTestOperator } from '../../support/operator.ts';
import { bytesOf, readInventory } from '../../support/redis/inventory.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { runMessage } from '../../support/runs/sent-canvas.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';
import { openLabOnRedis, type LabOnRedis } from '../../support/workflow-lab.ts';

/** What each kind of work leaves in Redis. The tests are stages of one story, because each waits for the garbage collector. */

const server = redisFixture();
const queues = {
  keyed: { perKey: { key: 'args[0]', maxInFlight: 1 } },
  merging: { unique: [{ task: 'add' }] },
  limited: { maxInFlight: 2, rateLimit: '100/s', deadLetters: { keepFailed: true } },
};
const queueNames = ['default', 'nobody', 'patient', 'canvases', ...Object.keys(queues)];
const size = 100_000;
const patiently = { timeout: 90_000, interval: 500 };

let lab: LabOnRedis;
let operator: RunningOperator;
let worker: WorkerProcess;
let redis: Redis;
let site: CanvasTestClient;
const statuses = new Map<string, WorkflowStatus>();
const uids = new Map<string, string>();
const clientIds: string[] = [];
const ignoredId = randomUUID();
const foreignUid = randomUUID();

const large = { task: 'large', args: [size] };
const largeMap = { map: { task: 'large', over: Array.from({ length: 10 }, () => size) } };
const thenFails = (gate: string) => ({ chain: [largeMap, { task: 'fickle', args: [gate] }] });
const operate = async () => {
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_LOG_LEVEL: 'error' } });
};
/** Without the notes that a worker stores about a slow task. */
const resultsOf = async (name: string): Promise<string[]> =>
  (await redis.keys(`celery-task-meta-${statuses.get(name)?.resultTaskId?.slice(0, 13) ?? ''}*`)).filter(
    (key) => decodeTaskId(key.slice(-36))?.kind === 'Message',
  );
const stateOf = (name: string): Promise<string[]> => redis.keys(`arp:r:${uids.get(name) ?? ''}:*`);

async function bytesOfRun(name: string): Promise<number> {
  const keys = new Set([...(await resultsOf(name)), ...(await stateOf(name))]);
  return bytesOf((await readInventory(redis)).filter(({ key }) => keys.has(key)));
}

async function run(name: string, spec: object): Promise<void> {
  statuses.set(name, await lab.space.run(name, spec));
  uids.set(name, await lab.uidOf(name));
}

function signature(task: string, argument: unknown) {
  clientIds.push(randomUUID());
  return { task, args: [argument], immutable: true, options: { task_id: clientIds.at(-1) } };
}

async function sendCanvas(name: string, last: string, queue: string, kind: 'small' | 'usual'): Promise<string> {
  const id = await site.send(chain(signature('large', size), signature(last, name)), { queue, kind });
  await site.untilEnd(id, last === 'echo' ? 'SUCCESS' : 'FAILURE');
  if (last === 'echo' && queue === 'patient') return id;
  await expect.poll(() => lab.isThere(nameOf(id)), patiently).toBe(true);
  const status = await lab.untilStatus(nameOf(id), ({ finishedAt }) => finishedAt !== undefined);
  statuses.set(name, status);
  uids.set(name, status.runUid ?? (await lab.uidOf(nameOf(id))));
  return id;
}

async function sendIgnoring(): Promise<void> {
  const id = randomUUID();
  const canvas = chain({ task: 'add', args: [1], options: { task_id: ignoredId } }, signature('echo', 1));
  const headers = new Map([[ignoredResultsHeader, stringifyJson([ignoredId])]]);
  await redis.lpush('canvases', runMessage(canvas, { id, queue: 'canvases', headers }));
  await site.untilEnd(id, 'SUCCESS');
}

async function sendTask(queue: string, task: string, more: object = {}): Promise<void> {
  const id = randomUUID();
  const texts = { argsText: stringifyJson([1]), kwargsText: stringifyJson({}) };
  await redis.lpush(queue, encodeTaskMessage({ id, task, ...texts, queue, deliveryTag: id, ...more }));
  await site.untilEnd(id, task === 'fail' ? 'FAILURE' : 'SUCCESS');
}

beforeAll(async () => {
  redis = server.client();
  // The inventory lists the raw keys of one database.
  lab = await openLabOnRedis('inventory', plainConnection(server.url()));
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h', ttlAfterFinished: '20s' } });
  await lab.space.create('TaskQueue', 'canvases', { canvases: {} });
  for (const [name, spec] of Object.entries(queues)) await lab.space.create('TaskQueue', name, spec);
  await lab.space.create('WorkerPool', 'ruled', { queues: Object.keys(queues), replicas: 0 });
  site = await canvasClientIn(lab, 'inventory', lab.connection);
  [worker] = await Promise.all([lab.startWorker({ queues: Object.keys(queues).join(), podUid: 'pod-2' }), operate()]);
  await site.letWorkersDrive('default');
});

afterAll(async () => {
  await Promise.all([operator.stop(), worker.stop('SIGKILL')]);
  await lab.stop();
});

async function runEveryKindOfWork(): Promise<void> {
  await Promise.all([
    ...Object.keys(queues).map((queue) => sendTask(queue, 'add')),
    sendTask('limited', 'fail'),
    sendTask('default', 'add', { eta: new Date(Date.now() + 2_000).toISOString() }),
    run('succeeded', { chain: [largeMap, { task: 'measure' }] }),
    run('retried', thenFails('retried')),
    run('failed', thenFails('failed')),
    run('unwatched', thenFails('unwatched')),
    run('released', large),
    run('cached', { ...large, cache: { ttl: '1h' } }),
    run('allowed', { chain: [{ map: { task: 'fickle', over: ['item'], maxFailures: 1 } }, { task: 'echo' }] }),
    sendCanvas('small', 'echo', 'patient', 'small'),
    sendCanvas('objectless', 'echo', 'patient', 'usual'),
    sendCanvas('sent', 'echo', 'canvases', 'usual'),
    sendIgnoring(),
    sendCanvas('taken-over', 'fickle', 'patient', 'small'),
    lab.space.create('Workflow', 'live', { map: { task: 'add', range: 100, queue: 'nobody' } }),
  ]);
  await lab.untilStatus('live', ({ home }) => home !== undefined);
  uids.set('live', await lab.uidOf('live'));
  // An ended run of a namespace in another cluster, whose Workflow this operator cannot see.
  const foreign = new RedisRunStore({ client: redis, prefix: '', owner: 'another-cluster' });
  const fence = Number(await redis.get(`arp:fence:${shardOf(foreignUid)}`));
  const begun = await foreign.begin({ uid: foreignUid, planVersion: 1, digest: '', fence });
  if (!begun.ok) throw new Error(begun.refusal);
  await foreign.end(begun.run);
}

test('Redis holds only one copy of each task result of a finished Workflow', async () => {
  await runEveryKindOfWork();
  for (const name of ['succeeded', 'retried', 'failed'])
    await expect.poll(() => bytesOfRun(name), patiently).toBeLessThan(12.5 * size);
  expect(await bytesOfRun('failed')).toBeGreaterThan(10 * size);
  // Its client has the large result under an id of its own.
  await expect.poll(() => bytesOfRun('sent'), patiently).toBeLessThan(size);
  await expect.poll(() => bytesOfRun('taken-over'), patiently).toBeLessThan(size);
  await expect.poll(() => redis.exists(`celery-task-meta-${ignoredId}`), patiently).toBe(0);
  expect(await redis.exists(`celery-task-meta-${statuses.get('sent')?.resultTaskId ?? ''}`)).toBe(1);
});

test('a failed Workflow can be read and retried after a day, without running its successful tasks again', async () => {
  const place = { client: redis, prefix: '', uid: uids.get('retried') ?? '' };
  const { maps, slots } = (await readSlots(place))!;
  const lastMember = slots.length / 8 - 1;
  for (const key of await resultsOf('retried')) if ((await redis.ttl(key)) <= 86_400) await redis.del(key);
  expect((await readTexts(place, maps, [lastMember])).get(lastMember)).toHaveLength(size + 2);

  lab.open('retried');
  await lab.patch('retried', { retryFailed: 1 });
  const status = await lab.untilState('retried', 'Succeeded');
  expect([status.round, status.lost]).toEqual([1, undefined]);
  const ofSecondRound = (await resultsOf('retried')).filter((key) => key.includes('-8001-8'));
  expect(ofSecondRound).toHaveLength(2);
  expect(Math.max(...(await Promise.all(ofSecondRound.map((key) => redis.strlen(key)))))).toBeLessThan(size);
});

test('a finished Workflow whose task results were cleaned up does not run again when its status is rolled back to Running', async () => {
  const before = (await resultsOf('succeeded')).toSorted();
  const patch = { status: { state: 'Running', finishedAt: null } };
  await lab.cluster.api.call('PATCH', `${lab.pathOf('succeeded')}/status`, patch, 'application/merge-patch+json');
  const { rev } = statuses.get('succeeded') ?? {};
  expect(await lab.untilState('succeeded', 'Succeeded')).toMatchObject({ rev, round: 0 });
  expect((await resultsOf('succeeded')).toSorted()).toEqual(before);
});

test('the Redis state of a deleted Workflow is removed, even if no operator ran at the deletion, and other Workflows keep theirs', async () => {
  await operator.stop();
  await Promise.all([lab.delete('unwatched'), lab.delete('released')]);
  // Formats 1 to 4 have no index, and no migration number.
  await redis.del(await redis.keys('arp:migration:*'));
  const [index = ''] = await redis.keys('arp:run-index:????????-*');
  await redis.hdel(index, uids.get('released') ?? '');
  await operate();
  await expect
    .poll(async () => [...(await stateOf('unwatched')), ...(await stateOf('released'))], patiently)
    .toEqual([]);
  for (const name of ['live', 'failed', 'succeeded', 'sent']) expect(await stateOf(name), name).not.toEqual([]);
  expect(await redis.exists(`arp:r:${foreignUid}:h`)).toBe(1);
  expect(await resultsOf('unwatched')).toHaveLength(12);
  expect((await site.past()).length).toBeGreaterThanOrEqual(uids.size - 1);
});

test('after all Arpeggio objects are deleted, Redis holds only expected keys, each with its expected expiry', async () => {
  await redis.del('arp:run-index:another-cluster', ...(await redis.keys(`arp:*${foreignUid.slice(0, 8)}*`)));
  expect((await readInventory(redis, queueNames)).filter(({ family }) => family === undefined)).toEqual([]);
  const objects = '/apis/arpeggio.dev/v1alpha1/namespaces/inventory';
  for (const plural of ['workflows', 'workerpools', 'taskqueues'])
    await lab.cluster.api.expect('DELETE', `${objects}/${plural}`);
  // These would still be there if the clock went on by the lifetime of their family.
  const leftOver = async (): Promise<readonly string[]> =>
    (await readInventory(redis, queueNames))
      // The workers still run.
      .filter(({ family }) => family?.owner !== 'a pod')
      .filter(({ family, secondsLeft }) => secondsLeft > (family?.lingerSeconds ?? 0))
      .map(({ key, secondsLeft }) => `${key} ${secondsLeft}`);
  await expect.poll(leftOver, patiently).toEqual([]);

  expect([await resultsOf('sent'), await resultsOf('taken-over')]).toEqual([[], []]);
  expect(await redis.ttl('arp:dead:limited')).toBeGreaterThan(89 * 86_400);
  expect(await redis.exists(clientIds.map((id) => `celery-task-meta-${id}`))).toBe(clientIds.length);
});
