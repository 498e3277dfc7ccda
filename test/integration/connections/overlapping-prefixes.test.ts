import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { plainConnection } from '../../support/connection.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { callRedis } from '../../support/redis/call.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

let cluster: BorrowedCluster;
let redis: RunningRedis;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let shop: TestNamespace;

/** Prefixes overlap only within one database. */
const openTeam = (name: string, prefix: string): Promise<TestNamespace> =>
  openTestNamespace(cluster.api, name, { ...plainConnection(redis.url), keyPrefix: prefix, resultKeyPrefix: prefix });
const untilQueue = (namespace: string, name: string, reason: string) =>
  untilCondition(cluster.api, { kind: 'TaskQueue', namespace, name, reason });
const callData = async (method: 'GET' | 'DELETE', path: string): Promise<string> =>
  JSON.stringify(await cluster.api.call(method, `/apis/data.arpeggio.dev/v1alpha1/namespaces/${path}`));
const waiting = (): Promise<unknown> => callRedis(redis.url, 'LLEN', 'shop-eu-mail');
const deployments = (): Promise<unknown> => cluster.api.expect('GET', '/apis/apps/v1/namespaces/shop/deployments');

beforeAll(async () => {
  [cluster, redis] = await Promise.all([borrowCluster(), startRedis()]);
  [operator, dataApi] = await Promise.all([startTestOperator(cluster.chart), startTestDataApi(cluster, '127.7.1.156')]);
  const owner = await openTeam('shop-eu', 'shop-eu-');
  await owner.create('TaskQueue', 'mail', {});
  await owner.create('Workflow', 'letters', { map: { task: 'send', queue: 'mail', over: ['private', 'b', 'c'] } });
  shop = await openTeam('shop', 'shop-');
  await shop.create('TaskQueue', 'own', {});
  await untilQueue('shop', 'own', 'Ready');
});
afterAll(async () => {
  await Promise.all([dataApi.stop(), operator.stop()]);
  await Promise.all([cluster.stop(), redis.stop()]);
});

test('listing the waiting tasks of a queue without a TaskQueue never shows tasks of another namespace with an overlapping Redis prefix', async () => {
  await expect.poll(waiting, { timeout: 60_000 }).toBe(3);
  await callRedis(redis.url, 'SADD', 'shop-_kombu.binding.eu-mail', 'eu-mail\x06\x16\x06\x16eu-mail');
  expect(await callData('GET', 'shop-eu/queuedtasks')).toContain('private');
  expect(await callData('GET', 'shop/queuedtasks?labelSelector=queue%3Deu-mail')).not.toContain('private');
});

test("a new TaskQueue whose Redis key falls under another namespace's prefix is blocked, and cannot read or change that namespace's messages", async () => {
  await shop.create('WorkerPool', 'mailers', { image: 'mailer:1', queues: ['eu-mail'] });
  await shop.create('Workflow', 'letter', { task: 'send', queue: 'eu-mail' });
  await shop.create('TaskQueue', 'eu-mail', {});
  expect((await untilQueue('shop', 'eu-mail', 'ConnectionTaken')).message).toMatch(/shop-eu-mail.*namespace shop-eu /);
  const blocked = { namespace: 'shop', reason: 'ConnectionNotReady' };
  await untilCondition(cluster.api, { ...blocked, kind: 'WorkerPool', name: 'mailers' });
  await untilCondition(cluster.api, { ...blocked, kind: 'Workflow', name: 'letter', type: 'Succeeded' });
  await shop.create('TaskQueue', 'canvases', { queueName: 'eu-mail', canvases: {} });
  await untilQueue('shop', 'canvases', 'ConnectionTaken');
  expect(await callData('GET', 'shop/queuedtasks')).not.toContain('private');
  expect(await callData('DELETE', 'shop/backlogs/eu-mail')).toContain('overlaps with the keys of namespace shop-eu');
  await cluster.api.expect('DELETE', objectPath('TaskQueue', 'shop', 'canvases'));
  expect(await deployments()).toMatchObject({ items: [] });
  expect((await readObject(cluster.api, 'TaskQueue', 'shop', 'eu-mail')).status).not.toHaveProperty('waiting');
  expect(await waiting()).toBe(3);
  await untilQueue('shop', 'own', 'Ready');
});

test('a namespace keeps ownership of its Redis key prefix when Redis restarts empty while no operator runs', async () => {
  await cluster.api.expect('DELETE', objectPath('Workflow', 'shop-eu', 'letters'));
  await expect.poll(waiting, { timeout: 60_000 }).toBe(0);
  await redis.kill();
  await untilQueue('shop-eu', 'mail', 'BrokerUnreachable');
  await Promise.all([dataApi.stop(), operator.stop()]);
  await redis.restart();
  dataApi = await startTestDataApi(cluster, '127.7.1.156');
  await (await openTeam('copy', 'shop-eu-')).create('TaskQueue', 'mail', {});
  await expect.poll(() => callData('GET', 'copy/backlogs/mail'), { timeout: 60_000 }).toContain('shop-eu already uses');
  expect(await callRedis(redis.url, 'EXISTS', 'shop-eu-arp:claim')).toBe(0);
  operator = await startTestOperator(cluster.chart);
  await untilQueue('copy', 'mail', 'ConnectionTaken');
  await untilQueue('shop-eu', 'mail', 'Ready');
  await cluster.api.expect('DELETE', '/api/v1/namespaces/copy/secrets/arpeggio');
  await untilQueue('copy', 'mail', 'ConnectionNotFound');
});

test("a TaskQueue blocked by another namespace's Redis prefix starts working, with its pool and Workflow, once that namespace is deleted", async () => {
  await untilQueue('shop', 'eu-mail', 'ConnectionTaken');
  expect(await deployments()).toMatchObject({ items: [] });
  expect(await waiting()).toBe(0);
  await cluster.api.expect('DELETE', '/api/v1/namespaces/shop-eu');
  await expect.poll(deployments, { timeout: 90_000 }).toMatchObject({ items: [{}] });
  await expect.poll(waiting, { timeout: 60_000 }).toBe(1);
});

test("a queue that is added to a WorkerPool while Redis is down reaches the pool's Deployment only after Redis is back", async () => {
  const pool = { kind: 'WorkerPool', namespace: 'shop', name: 'mailers' } as const;
  await expect.poll(deployments, { timeout: 60_000 }).toMatchObject({ items: [{ spec: { replicas: 1 } }] });
  await redis.kill();
  await shop.create('TaskQueue', 'added-later', {});
  await untilQueue('shop', 'added-later', 'BrokerUnreachable');
  const spec = { queues: ['eu-mail', 'added-later'] };
  await cluster.api.call('PATCH', objectPath(pool.kind, 'shop', pool.name), { spec }, 'application/merge-patch+json');
  await expect
    .poll(() => readObject(cluster.api, pool.kind, 'shop', pool.name), { timeout: 60_000 })
    .toMatchObject({ status: { observedGeneration: 2 } });
  await untilCondition(cluster.api, { ...pool, reason: 'ConnectionNotReady' });
  expect(JSON.stringify(await deployments())).not.toContain('added-later');
  await redis.restart();
  await expect.poll(async () => JSON.stringify(await deployments()), { timeout: 60_000 }).toContain('added-later');
});
