import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { showTrend } from '#core/queues/contents/show-trend.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { poolMeasures, queueMeasures, type Sample } from '#core/reports/trend-measures.ts';
import { retainedMinutes, pageMinutes } from '#core/reports/trend-codec.ts';
import { TrendStore } from '#io/trends/trend-store.ts';
import { recordTrends } from '#operator/maintenance/record-trends.ts';
import { ManualClock } from '../../support/fixtures/manual-clock.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
/** The first minute of a page. */
const start = 1_000 * pageMinutes;

function newPlace() {
  const prefix = `${randomUUID()}:`;
  const results = redis.client();
  const place = { results, settings: { resultKeyPrefix: prefix }, ref: { namespace: 'shop', name: 'arpeggio' } };
  return { ...place, keys: () => results.keys(`${prefix}*`) };
}

const add = (store: TrendStore, after: number, samples: Record<string, Sample>) =>
  store.add({ minute: start + after, samples: new Map(Object.entries(samples)) });

async function read(store: TrendStore, uid: string, after = 500): Promise<Record<number, Sample>> {
  const samples = await store.read(uid, start + after);
  return Object.fromEntries([...samples].map(([minute, sample]) => [minute - start, sample]));
}

describe('the per-minute metrics that Redis stores for trend charts', () => {
  test('have a point for each observed minute, even if nothing changed, and none for other minutes', async () => {
    const store = new TrendStore(newPlace());
    for (const after of [-2, -1, 0, 1, 5, 6]) await add(store, after, { mail: [after > 0 ? 0 : 3, undefined, 0.5] });
    const [busy, idle] = [3, 0].map((waiting) => [waiting, undefined, 0.5]);
    expect(await read(store, 'mail')).toEqual({ '-2': busy, '-1': busy, 0: busy, 1: idle, 5: idle, 6: idle });
  });

  test('have no points for an object while it is absent or its numbers are unknown', async () => {
    const store = new TrendStore(newPlace());
    const minutes = { 0: undefined, 1: [1], 2: undefined, 3: [1], 4: [undefined], 5: [1], 8: undefined, 9: undefined };
    for (const [after, mail] of Object.entries(minutes)) await add(store, Number(after), mail ? { mail } : {});
    expect(await read(store, 'mail')).toEqual({ 1: [1], 3: [1], 5: [1] });
  });

  test('continue to be recorded after Redis has lost its data', async () => {
    const place = newPlace();
    const store = new TrendStore(place);
    await add(store, 0, { mail: [7] });
    await place.results.del(await place.keys());
    await add(store, 1, { mail: [7] });
    expect(await read(store, 'mail')).toEqual({ 1: [7] });
  });

  test('keep the first write when two operators write the same minute, and stay correct afterwards', async () => {
    const place = newPlace();
    const former = new TrendStore(place);
    const leader = new TrendStore(place);
    await add(former, 0, { mail: [1] });
    await add(leader, 0, { mail: [2] });
    await add(leader, 1, { mail: [2] });
    expect(await read(leader, 'mail')).toEqual({ 0: [1], 1: [2] });
  });

  test('cover one day, and then expire', async () => {
    const place = newPlace();
    const store = new TrendStore(place);
    for (const after of [0, 1]) await add(store, after, { mail: [1] });
    expect(await read(store, 'mail', retainedMinutes + 1)).toEqual({ 1: [1] });
    const [key = ''] = await place.keys();
    expect(await place.results.ttl(key)).toBeGreaterThan(60 * retainedMinutes);
    expect(await place.results.ttl(key)).toBeLessThanOrEqual(60 * (retainedMinutes + pageMinutes));
  });

  test('store only one data point per queue for a thousand queues that stay idle for half an hour', async () => {
    const place = newPlace();
    const store = new TrendStore(place);
    const idle = Object.fromEntries(Array.from({ length: 1_000 }, () => [randomUUID(), [0, 0, 0, 0, 0]]));
    for (let after = 0; after < 30; after += 1) await add(store, after, idle);
    const [key = '', ...others] = await place.keys();
    const { seen: _seen, ...entries } = await place.results.hgetall(key);
    expect([others, new Set(Object.values(entries))]).toEqual([[], new Set(['0:0,0,0,0,0 '])]);
    expect(await place.results.memory('USAGE', key, 'SAMPLES', 0)).toBeLessThan(150_000);
  });
});

test("the operator stores each minute's peak value for the trend charts, and nothing while the connection is down", async () => {
  const place = newPlace();
  const clock = new ManualClock();
  const metadataOf = (name: string) => ({ name, uid: name, namespace: 'shop', creationTimestamp: '' });
  const idle = { waiting: 0, held: 0, inFlight: 0, rateIn: '0/m', rateOut: '0/m' };
  const queue = { metadata: metadataOf('mail'), status: idle as object };
  const status = { readyReplicas: 1, lastDecision: { replicas: 2 }, slots: { busy: 1, free: 3 } };
  const pool = { metadata: metadataOf('senders'), status } as WorkerPool;
  const nowMs = (): number => clock.nowMs();
  let onChange = (_change: object): void => undefined;
  const subscribe = (listener: typeof onChange) => ((onChange = listener), () => undefined);
  const reflectors = { taskQueues: { group: () => [queue] }, workerPools: { group: () => [pool], subscribe } };
  const bench = jobHarnessOf({ recordTrends }, { reflectors }, clock);
  bench.open(place);
  await clock.advance(65_000);
  // A second pod comes and goes between two samples.
  for (const object of [{ ...pool, status: { ...status, readyReplicas: 2 } }, pool])
    onChange({ key: 'shop/senders', object });
  queue.status = { ...idle, waiting: 30, held: 12, rateIn: '6/s', oldestSince: '2026-01-01T00:01:02Z' };
  await clock.advance(10_000);
  queue.status = idle;
  await clock.advance(50_000);
  bench.close(place.ref);
  await clock.advance(170_000);
  // A connection that opens again is a new one. RabbitMQ may not tell the rates or the oldest wait.
  bench.open({ ...place });
  queue.status = { waiting: 5, held: 0 };
  await clock.advance(70_000);
  bench.end();

  const shown = async (
    { metadata }: typeof queue | WorkerPool,
    measures: typeof queueMeasures | typeof poolMeasures,
  ) => {
    const samples = await new TrendStore(place).read(metadata.uid, Math.floor(nowMs() / 60_000));
    return showTrend({ ...pool.metadata, ...metadata }, { kind: '', measures, samples }).points;
  };
  await expect
    .poll(() => shown(queue, queueMeasures))
    .toEqual([
      { at: '2026-01-01T00:00:00Z', waiting: 0, inFlight: 0, inPerSecond: 0, outPerSecond: 0, oldestSeconds: 0 },
      { at: '2026-01-01T00:01:00Z', waiting: 42, inFlight: 0, inPerSecond: 1, outPerSecond: 0, oldestSeconds: 8 },
      { at: '2026-01-01T00:05:00Z', waiting: 5 },
    ]);
  const [first, second] = await shown(pool, poolMeasures);
  expect(first).toEqual({ at: '2026-01-01T00:00:00Z', desired: 2, ready: 1, busySlots: 1, slots: 4 });
  expect(second).toMatchObject({ ready: 2, slots: 4 });
});
