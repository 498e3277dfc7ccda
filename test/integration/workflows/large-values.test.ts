import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parseValueAddress } from '#core/connection/value-address.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { cacheKeys } from '#io/cache/redis/cache-scripts.ts';
import { RedisCacheStore } from '#io/cache/redis/redis-cache-store.ts';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import type { InstalledChart } from '../../support/kubernetes/chart.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { resultsOf } from '../../support/redis/clients.ts';
import { expireResults } from '../../support/runs/expire-results.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startObjectStore, type ObjectStore } from '../../support/servers/object-store.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const MIB = 1024 ** 2;
/** The worker runs in no pod of the pool, so its results belong to no release. */
const cache = { ttl: '1h', sameImage: false };

let cluster: BorrowedCluster;
let redis: RunningRedis;
let objects: ObjectStore;
let chart: InstalledChart;
let operator: RunningOperator;
let worker: WorkerProcess;
let space: TestNamespace;

beforeAll(async () => {
  [cluster, redis, objects] = await Promise.all([borrowCluster(), startRedis(), startObjectStore()]);
  chart = cluster.chart;
  operator = await startTestOperator(chart);
  space = await openTestNamespace(cluster.api, 'values', redis.connection(), objects.keys);
  await space.create('TaskQueue', 'default', { largeValues: { above: '64Ki' } });
  await space.create('TaskQueue', 'small', {});
  // The pool's pods are simulated. The worker beside them does the work.
  await space.create('WorkerPool', 'workers', { queues: ['default', 'small'], image: 'none', replicas: 0 });
  worker = await newWorker();
}, 600_000);

function newWorker(): Promise<WorkerProcess> {
  return startWorker({
    connection: redis.connection(),
    tasks: join(REPOSITORY, 'test', 'integration', 'tasks'),
    queues: 'default,small',
    env: {
      ARPEGGIO_VALUES_URL: objects.keys.values,
      ARPEGGIO_VALUES_ACCESS_KEY: objects.keys.valuesAccessKey,
      ARPEGGIO_VALUES_SECRET_KEY: objects.keys.valuesSecretKey,
    },
  });
}

afterAll(async () => {
  await worker.stop('SIGTERM');
  await operator.stop();
  await Promise.all([cluster.stop(), redis.stop(), objects.stop()]);
});

/** The text to which the final result refers. */
function stored(status: WorkflowStatus): Promise<Buffer | undefined> {
  return objectOf(status).get();
}

/** Deletes a Workflow whose results have expired. */
async function drop(name: string): Promise<void> {
  const { client, prefix } = resultsOf(redis.connection());
  await expireResults(client, (await space.workflowStatus(name)).run, prefix);
  await cluster.api.expect('DELETE', objectPath('Workflow', 'values', name));
}

async function clearCache(): Promise<void> {
  const namespace = (await cluster.api.expect('GET', '/api/v1/namespaces/values')) as { metadata: { uid: string } };
  const { client, prefix } = resultsOf(redis.connection());
  const where = { client, prefix, namespaceUid: namespace.metadata.uid };
  await new RedisCacheStore(where).drop(await client.hkeys(cacheKeys(prefix, where.namespaceUid).entries));
}

function objectOf({ result }: WorkflowStatus) {
  const { 'arpeggio.dev/value': url } = result as { 'arpeggio.dev/value': string };
  const address = parseValueAddress(objects.keys, undefined);
  if (!address.ok || address.value === undefined || 'claim' in address.value) throw new Error('no address');
  const store = new S3ValueStore({ address: address.value });
  const [run = '', digest = ''] = url.slice(store.url.length + 1).split('/');
  return { get: () => store.get({ run, digest }), remove: () => store.removeRun(run) };
}

test('results that are too large for Redis still reach the next task, both as a single value and within a list', async () => {
  const make = (mebibytes: number): object => ({ task: 'make_text', args: [mebibytes], immutable: true });
  const status = await space.run('passes', {
    chain: [make(4), { task: 'measure' }, { group: [make(2), make(0), make(3)] }, { task: 'measure', args: ['last'] }],
  });
  expect(status.failures).toEqual([]);
  expect(status.result).toEqual([[MIB, 0, 1.5 * MIB], 4]);
});

test("a Workflow's status and the result backend show where a final result that is too large for Redis is stored", async () => {
  const status = await space.run('shows', { task: 'make_text', args: [2] });
  expect((await stored(status))?.length).toBe(2 * MIB + 2);
});

test('large results are deleted from the object store once their Workflow and its results in Redis are gone', async () => {
  const readable = await space.run('readable', { task: 'make_text', args: [2] });
  await cluster.api.expect('DELETE', objectPath('Workflow', 'values', 'readable'));
  const one = await space.run('one', { chain: [{ task: 'make_text', args: [2] }] });
  const other = await space.run('other', { task: 'make_text', args: [2] });
  // While their Workflows exist, the reservations that keep the values outlast the state of the runs.
  const { client, prefix } = resultsOf(redis.connection());
  for (const { run } of [one, other])
    await expect.poll(() => client.ttl(`${prefix}arp:e:${run}`), { timeout: 30_000 }).toBeGreaterThan(80 * 86_400);
  await drop('one');
  await until('the values of one are gone', 60_000, async () => (await stored(one)) === undefined);
  expect(await stored(other)).toBeDefined();
  await operator.stop();
  await drop('other');
  operator = await startTestOperator(chart);
  await until('the values of other are gone', 60_000, async () => (await stored(other)) === undefined);
  expect(await stored(readable)).toBeDefined();
});

test('a large cached result outlives its Workflow, and is deleted when neither its cache entry nor a Workflow needs it', async () => {
  const spec = { task: 'make_text', args: [3], cache };
  /** The value of a plain Workflow shows that the operator has looked since. */
  const untilSwept = async (name: string): Promise<void> => {
    const plain = await space.run(name, { task: 'make_text', args: [1] });
    await drop(name);
    await until(`the values of ${name} are gone`, 60_000, async () => (await stored(plain)) === undefined);
  };
  const made = await space.run('makes', spec);
  await drop('makes');
  await untilSwept('first');
  const used = await space.run('uses', spec);
  expect(used).toMatchObject({ result: made.result, cached: 1, steps: [{ cached: 1, cachedFrom: 'makes' }] });

  const replaced = await space.run('replaces', { ...spec, noCache: true });
  await untilSwept('second');
  expect(await stored(made)).toBeDefined();
  await drop('uses');
  await until('the value of the old entry is gone', 60_000, async () => (await stored(made)) === undefined);

  await objectOf(replaced).remove();
  const again = await space.run('again', spec);
  expect(again.cached).toBeUndefined();
  expect(await stored(again)).toBeDefined();
});

test('a map whose results are cached in the object store computes only the changed items when it runs again', async () => {
  const count = 200;
  const batch = 10;
  const length = 5_400;
  const specOf = (items: readonly number[]): object => ({
    defaultQueue: 'small',
    chain: [
      { map: { task: 'make_vectors', over: items, args: [length], batch, cache } },
      { task: 'check_vectors', args: [items, Date.now()] },
    ],
  });
  const monday = Array.from({ length: count }, (_, at) => at);
  expect(await space.run('monday', specOf(monday), 400_000)).toMatchObject({ result: [count, count] });
  const { uid } = (await readObject(cluster.api, 'Workflow', 'values', 'monday')).metadata;
  const batches = (): readonly string[] => objects.namesIn('').filter((folder) => folder.startsWith(`cache-${uid}`));
  expect(batches().length).toBeGreaterThan(0);
  await drop('monday');

  const pool = objectPath('WorkerPool', 'values', 'workers');
  await cluster.api.call('PATCH', pool, { spec: { image: 'next' } }, 'application/merge-patch+json');
  await operator.stop();
  operator = await startTestOperator(chart);
  const tuesday = monday.map((item) => (item % 100 === 95 ? -item : item));
  const status = await space.run('tuesday', specOf(tuesday), 400_000);
  expect(status).toMatchObject({ result: [count, count / 100], cachedByOtherImage: status.cached });
  expect(status.steps?.[0]).toMatchObject({ cachedItems: count * 0.99, cachedFrom: 'monday', otherImage: 'none' });

  await clearCache();
  await drop('tuesday');
  await until('the batches of monday are gone', 60_000, () => Promise.resolve(batches().length === 0));
}, 900_000);

test('a TaskQueue reports that its object store refuses the account, until the account is fixed', async () => {
  const wrong = { ...redis.connection(7), ...objects.keys, valuesSecretKey: 'another' };
  const secrets = '/api/v1/namespaces/values/secrets';
  const metadata = { name: 'wrong' };
  await cluster.api.expect('POST', secrets, { metadata, type: 'arpeggio.dev/connection', stringData: wrong });
  await space.create('TaskQueue', 'unkept', { connection: 'wrong', largeValues: { above: '64Ki' } });
  const queue = { kind: 'TaskQueue', namespace: 'values', name: 'unkept', withinMs: 120_000 } as const;
  const { message } = await untilCondition(cluster.api, { ...queue, reason: 'ValueStoreUnavailable' });
  expect(message).toMatch(/SignatureDoesNotMatch: check the key valuesSecretKey/);
  await space.create('TaskQueue', 'binary-only', { connection: 'wrong' });
  const other = await untilCondition(cluster.api, { ...queue, name: 'binary-only', reason: 'ValueStoreUnavailable' });
  expect(other.message).toMatch(/binary: true .*SignatureDoesNotMatch/);
  const stored = (await cluster.api.expect('GET', `${secrets}/wrong`)) as { data: object };
  const valuesSecretKey = Buffer.from(objects.keys.valuesSecretKey).toString('base64');
  await cluster.api.expect('PUT', `${secrets}/wrong`, { ...stored, data: { ...stored.data, valuesSecretKey } });
  await untilCondition(cluster.api, { ...queue, reason: 'Ready' });
});

test('on a TaskQueue without `largeValues`, a result that is too large for Redis is stored, unless a condition reads it', async () => {
  const make = { task: 'make_text', args: [2], queue: 'small' };
  expect((await stored(await space.run('by-default', make)))?.length).toBe(2 * MIB + 2);
  const status = await space.run('refuses', { chain: [make, { task: 'measure', when: 'result != null' }] });
  expect(status.failures).toMatchObject([{ type: 'ResultTooLarge' }]);
});

test('a list of results too long for a message survives worker and operator restarts, and its stored parts are deleted with the Workflow', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-deaths-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const each = { queue: 'small', args: [folder] };
  const chain = [{ map: { task: 'pad_all', range: 250, batch: 10, ...each } }, { task: 'count_in_order', ...each }];
  const ended = space.run('joins', { chain }, 400_000);
  for (const place of ['in the map', 'after it']) {
    await until(`the worker dies ${place}`, 180_000, () => Promise.resolve(worker.child.signalCode !== null));
    await operator.stop();
    [worker, operator] = await Promise.all([newWorker(), startTestOperator(chart)]);
  }
  expect(await ended).toMatchObject({ result: 250, failures: [] });
  const path = objectPath('Workflow', 'values', 'joins');
  const { uid } = ((await cluster.api.expect('GET', path)) as { metadata: { uid: string } }).metadata;
  // 17 batches are more than a message carries.
  expect(objects.namesIn(uid)).toHaveLength(8);
  await drop('joins');
  await until('the parts are gone', 60_000, () => Promise.resolve(objects.namesIn(uid).length === 0));
}, 600_000);
