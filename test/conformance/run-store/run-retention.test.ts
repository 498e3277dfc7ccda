import { expect, test } from 'vitest';
import { encodeTaskId } from '#core/base/task-id.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { rootIdOf } from '#core/runs/workflow/publish/message.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { RunRetention } from '#io/runs/redis/retention/run-retention.ts';
import { RunKeys } from '#io/runs/run-keys.ts';
import { valueRunsKey } from '#io/values/redis/value-index.ts';
import { collectRuns } from '#operator/maintenance/retention/collect-runs.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { beginRun, request, slot, succeeded } from '../../support/runs/run-requests.ts';

const redis = redisFixture();
const keys = new RunKeys('');
const text = JSON.stringify('ü'.repeat(1_000)) as JsonText;
const failed = { rev: 1, hasSucceeded: false };

function storesOf(owner: string) {
  const options = { client: redis.client(), prefix: '', owner };
  return { ...options, store: new RedisRunStore(options), retention: new RunRetention(options) };
}

/** A run that keeps `text` for each step, whose stored results are these and expire in a minute. */
async function runWith({ client, store }: ReturnType<typeof storesOf>, stored: readonly JsonText[] = [text]) {
  const { run, fence } = await beginRun(store);
  const steps = stored.map((_, at) => at + 1);
  await store.advance(run, request(fence, 0, { records: steps.map((step) => succeeded(step, text)) }));
  const ids = steps.map((step) => encodeTaskId({ ...run, round: 0, step, member: 0, attempt: 0, kind: 'Message' }));
  for (const [at, id] of ids.entries()) {
    const result = encodeResultMeta({ id, status: 'SUCCESS', resultText: stored[at]!, dateDone: null });
    await client.set(`celery-task-meta-${id}`, result, 'EX', 60);
  }
  const again = { uid: run.uid, fence, planVersion: 1, digest: '', mustExist: true };
  return { run, steps, again, results: ids.map((id) => `celery-task-meta-${id}`) };
}

test("a failed workflow run drops its own copy of a task result only if Celery's result backend holds the same result", async () => {
  const stores = storesOf('again');
  const { client, store, retention } = stores;
  const other = text.replace('ü', 'ö') as JsonText;
  const { run, steps, again, results } = await runWith(stores, [other, ...Array<JsonText>(1_200).fill(text)]);
  await store.end(run);
  await retention.compact(run.uid, failed);
  expect(await client.hkeys(keys.kept(run.uid))).toEqual(['1:0']);
  expect(await client.ttl(results.at(-1)!)).toBeGreaterThan(6 * 86_400);
  await store.begin(again);
  expect(new Set(await store.texts(run, new Map(), steps))).toEqual(new Set([text]));
  expect(await client.ttl(results.at(-1)!)).toBeLessThanOrEqual(60);
});

test('a succeeded workflow run keeps no copies of its task results in Redis', async () => {
  const stores = storesOf('succeeded');
  const { client, store, retention } = stores;
  const { run } = await runWith(stores);
  await client.multi().hset(keys.record(run.run48), 'owner', 'Operator').expire(keys.record(run.run48), 86_400).exec();
  await store.end(run);
  await retention.compact(run.uid, { rev: 1, hasSucceeded: true });
  expect(await store.read(run)).toMatchObject({ head: { isFinal: true }, kept: new Map() });
  expect(await client.ttl(keys.record(run.run48))).toBeLessThanOrEqual(600);
});

test('a failed canvas keeps exactly one copy of each task result in Redis, for a later retry', async () => {
  const { client, store, retention } = storesOf('sent');
  const { run, fence } = await beginRun(store);
  const records = [{ ...succeeded(1, text), slot: slot('Succeeded', { given: true }) }];
  await store.advance(run, request(fence, 0, { records }));
  await store.end(run);
  const id = encodeTaskId({ ...run, round: 0, step: 1, member: 0, attempt: 0, kind: 'Message' });
  const stored = encodeResultMeta({ id, status: 'SUCCESS', resultText: text, dateDone: null });
  await client.mset(`celery-task-meta-${id}`, stored, 'celery-task-meta-ignored', stored);
  await retention.compact(run.uid, { ...failed, ignoredIds: ['ignored'] });
  expect(await client.mget(`celery-task-meta-${id}`, 'celery-task-meta-ignored')).toEqual([null, stored]);
  expect((await store.read(run))?.kept.get(1)).toBe(text);
});

test('the Redis index of stored workflow runs finds both running and finished runs, and nothing for an unknown run', async () => {
  const stores = storesOf('looked-up');
  const { run: live } = await runWith(stores);
  const { run: ended } = await runWith(stores);
  await stores.store.end(ended);
  await stores.retention.compact(ended.uid, failed);
  const found = await stores.retention.lookUp([live.uid, 'unknown', ended.uid]);
  expect(Object.fromEntries(found)).toEqual({ [live.uid]: '', [ended.uid]: String(failed.rev) });
});

test("a run's task results are not cleaned up from Redis while the run is in progress or its Workflow's status is out of date", async () => {
  const stores = storesOf('live');
  const { store, retention } = stores;
  const { run } = await runWith(stores);
  await retention.compact(run.uid, { rev: 1, hasSucceeded: true });
  await retention.delete(run.uid);
  await store.end(run);
  await retention.compact(run.uid, { rev: 0, hasSucceeded: true });
  expect((await store.read(run))?.kept.get(1)).toBe(text);
});

test("the task results of a deleted run keep their original expiry, and the run's id stays reserved for as long", async () => {
  const stores = storesOf('deleted');
  const { client, store, retention } = stores;
  const { run, results } = await runWith(stores);
  await store.end(run);
  await retention.compact(run.uid, failed);
  await retention.delete(run.uid);
  expect([await client.keys(`arp:r:${run.uid}:*`), await retention.list()]).toEqual([[], new Map()]);
  for (const key of [...results, keys.ended(run.run48)]) {
    expect(await client.ttl(key)).toBeGreaterThan(0);
    expect(await client.ttl(key)).toBeLessThanOrEqual(60);
  }
});

test('the copies of cache hits are deleted with their run, unless a hit is the result of the run', async () => {
  const { client, store, retention } = storesOf('hits');
  const { run, fence } = await beginRun(store);
  const records = [0, 1, 2].map((at) => ({ at, slot: slot('Succeeded', at < 2 ? { cached: true } : {}) }));
  await store.advance(run, request(fence, 0, { records }));
  await store.end(run);
  const results = records.map(
    ({ at }) =>
      `celery-task-meta-${encodeTaskId({ ...run, round: 0, step: at, member: 0, attempt: 0, kind: 'Message' })}`,
  );
  for (const key of results) await client.set(key, 'stored', 'EX', 60);
  await retention.delete(run.uid);
  expect(await client.mget(results)).toEqual(['stored', null, 'stored']);
});

test("the clean-up of Redis deletes only the data of runs that no longer exist, even if the operator's watch cache is stale", async () => {
  const stores = storesOf('lagging');
  const runs = [(await runWith(stores)).run, (await runWith(stores)).run, (await runWith(stores)).run];
  for (const run of runs) await stores.store.end(run);
  const [unseen, withoutObject] = runs.map(({ uid }) => uid);
  const subscribe = () => () => undefined;
  const listUncached = () => [{ metadata: { uid: 'promoted' }, status: { runUid: unseen } }];
  const selectUnknownUids = (uids: string[]) => new Set(uids.filter((uid) => uid !== withoutObject));
  const bench = jobHarnessOf(
    { collectRuns },
    {
      reflectors: { workflows: { subscribe, listUncached, group: () => [] } },
      canvasRuns: { subscribe, selectUnknownUids },
      ports: { retentionOn: () => stores.retention },
    },
  );
  bench.open({ ref: { namespace: 'ml', name: 'arpeggio' } });
  const left = async (): Promise<ReadonlySet<string>> => {
    await bench.clock.advance(15_000);
    return new Set((await stores.retention.list()).keys());
  };
  await expect.poll(left).toEqual(new Set([unseen, withoutObject]));
  bench.end();
});

test.for([
  { clientState: 'PROGRESS', keepsOutcome: 1 },
  { clientState: 'SUCCESS', keepsOutcome: 0 },
])(
  'a deleted canvas run keeps its result in Redis only if the client has not been given a final result yet (client sees: $clientState)',
  async (given) => {
    const { client, store, retention } = storesOf('untold');
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: [{ at: 1, slot: slot('Succeeded', { given: true }) }] }));
    await store.end(run);
    const outcome = `celery-task-meta-${rootIdOf({ ...run, round: 0, roundsAt: [] })}`;
    await client.set(outcome, '{"status": "SUCCESS"}', 'EX', 60);
    await client.set('celery-task-meta-of-client', `{"status": "${given.clientState}"}`);
    await retention.delete(run.uid, 'of-client');
    expect(await client.exists(outcome)).toBe(given.keepsOutcome);
  },
);

test('the externally stored large values of a canvas that was deleted before it finished are kept as long as its results', async () => {
  const { client, store, retention } = storesOf('cut-short');
  const { run, fence } = await beginRun(store);
  await store.advance(run, request(fence, 0, { records: [{ at: 1, slot: slot('Succeeded', { given: true }) }] }));
  await store.end(run);
  const id = encodeTaskId({ ...run, round: 0, step: 1, member: 0, attempt: 0, kind: 'Message' });
  await client.set(`celery-task-meta-${id}`, '{"status": "SUCCESS"}', 'EX', 600);
  await client.sadd(valueRunsKey, run.uid);
  await retention.delete(run.uid);
  expect(await client.ttl(keys.ended(run.run48))).toBeGreaterThan(500);
});
