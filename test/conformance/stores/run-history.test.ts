import { describe, expect, test } from 'vitest';
import { withCharges } from '#core/reports/cost/run-cost.ts';
import type { PastSummary } from '#core/runs/history/past-run.ts';
import type { CostStore } from '#io/cost/cost-store.ts';
import { pastRunsWithCosts } from '#io/cost/with-costs.ts';
import {
  maxExtraUncopiedRuns,
  readPastTimes,
  redisHistoryStore,
  trimPastRuns,
  type HistoryLocation,
} from '#io/history/redis/redis-history.ts';
import { forgetUncopied, readCopyBacklog } from '#io/history/redis/uncopied-runs.ts';
import { copyTo } from '#operator/maintenance/retention/copy-past-runs.ts';
import type { JobDeps } from '#operator/maintenance/job.ts';
import { HistoryMonitor } from '#operator/reporting/history/history-monitor.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { addToPlace, day, partsOf, runHistorySuite, uidsIn, type Ended } from './run-history-suite.ts';

const redis = redisFixture();
const place = (namespaceUid: string): HistoryLocation => ({ client: redis.client(), prefix: 'p:', namespaceUid });
const addToRedis = (namespaceUid: string, run: Ended, maxRuns = 2_000) =>
  addToPlace(place(namespaceUid), run, { maxRuns });

describe('the history of past workflow runs in Redis', () => {
  runHistorySuite(addToRedis, (uid) => redisHistoryStore(place(uid)));

  test('keeps the latest runs within the configured count and age', async () => {
    await addToRedis('bounds', { uid: 'old', endedAtMs: day });
    for (const [at, uid] of ['a', 'b', 'c', 'd'].entries())
      await addToRedis('bounds', { uid, endedAtMs: 40 * day + at }, 3);
    expect(await uidsIn(redisHistoryStore(place('bounds')))).toEqual(['d', 'c', 'b']);
    const client = redis.client();
    const lives = await Promise.all((await client.keys('p:arp:past:bounds:*')).map((key) => client.ttl(key)));
    expect(Math.min(...lives)).toBeGreaterThan(0);
  });

  test('trims the tombstone of a deleted run, and stores none for a run that it does not have', async () => {
    await addToRedis('tombstones', { uid: 'a', endedAtMs: 40 * day });
    for (const uid of ['a', 'unknown']) await redisHistoryStore(place('tombstones')).remove(uid, 41 * day);
    await addToRedis('tombstones', { uid: 'b', endedAtMs: 42 * day }, 1);
    expect(await redis.client().hkeys('p:arp:past:tombstones:runs')).toEqual(['b']);
  });

  test('returns the durations of recent runs that have the same steps, and counts a run that was recorded twice only once', async () => {
    for (const seconds of [5, 6]) await addToRedis('times', { uid: 'a', endedAtMs: 40 * day, seconds });
    await addToRedis('times', { uid: 'b', endedAtMs: 41 * day, seconds: 9 });
    expect((await readPastTimes(place('times'), 's')).map(({ seconds }) => seconds)).toEqual([9, 6]);
  });

  test('stores several runs in one call as it would one after the other', async () => {
    const runs = Array.from({ length: 250 }, (_, at) => ({
      uid: `run-${1_000 + (at === 249 ? 247 : at)}`,
      endedAtMs: (at === 0 ? 1 : 40) * day + at,
      ...(at % 3 === 0 && { seconds: at + 1 }),
    }));
    await addToPlace(place('together'), runs, { maxRuns: 5, archive: 'Down' });
    for (const run of runs) await addToPlace(place('singly'), run, { maxRuns: 5, archive: 'Down' });
    const kept = async (name: string) => {
      const store = redisHistoryStore(place(name));
      const page = await store.pageAfter(undefined, 500);
      const { names } = await readCopyBacklog(place(name));
      const details = await Promise.all(runs.map(({ uid }) => store.details(uid)));
      return { page, details, times: await readPastTimes(place(name), 's'), uncopied: names.toSorted() };
    };
    const together = await kept('together');
    expect(together.page.map(({ uid }) => uid)).toEqual(['run-1247', 'run-1248', 'run-1246', 'run-1245', 'run-1244']);
    expect(together).toEqual(await kept('singly'));
  });

  test.each([false, true])(
    'records the container images that a run used, unless the run opts out of having its data recorded (opted out: %s)',
    async (omitsValues) => {
      const images = [{ pool: 'gpu', image: 'train:2', release: 'r', steps: [0] }];
      const store = {
        runs: (ids: readonly string[]) =>
          Promise.resolve(new Map(ids.map((id) => [id, { ...withCharges(undefined, new Map()), images }]))),
      };
      const summary: PastSummary = { ...partsOf({ uid: 'a', endedAtMs: day }).summary, run: 'run', omitsValues };
      const [run] = await pastRunsWithCosts(store as unknown as CostStore, [{ summary }]);
      expect(run?.summary).toMatchObject({ cost: {} });
      expect(run?.summary.images).toEqual(omitsValues ? undefined : images);
    },
  );

  test('keeps the record of a run that ended, when its deletion is recorded afterwards', async () => {
    await addToRedis('kept', { uid: 'a', endedAtMs: 40 * day });
    for (const uid of ['a', 'b']) await addToRedis('kept', { uid, endedAtMs: 41 * day, keepsRecord: true });
    const page = await redisHistoryStore(place('kept')).pageAfter(undefined, 10);
    expect(page.map(({ uid, endedAtMs }) => [uid, endedAtMs / day])).toEqual([
      ['b', 41],
      ['a', 40],
    ]);
  });
});

describe('past workflow runs that wait in Redis to be archived in PostgreSQL', () => {
  const endedAtMs = 1_798_000_000_001;
  const runsOf = (count: number, from = 0) =>
    Array.from({ length: count }, (_, at) => ({ uid: `run-${from + at}`, endedAtMs: endedAtMs + from + at }));
  const up = { maxRuns: 3, maxAgeMs: 30 * day, archive: 'Up' } as const;

  test('are kept beyond `maxRuns` until they are archived', async () => {
    const burst = place('burst');
    expect(await addToPlace(burst, runsOf(250), up)).toBe(0);
    const { names, lost } = await readCopyBacklog(burst);
    expect([names.length, lost]).toEqual([250, 0]);
    await forgetUncopied(burst, names);
    expect(await trimPastRuns(burst, up, endedAtMs)).toBe(0);
    expect(await uidsIn(redisHistoryStore(burst))).toEqual(['run-249', 'run-248', 'run-247']);
  });

  test('have a limit, beyond which the oldest are dropped and counted', async () => {
    let lost = 0;
    for (let from = 0; from < maxExtraUncopiedRuns + 500; from += 500)
      lost += await addToPlace(place('flood'), runsOf(500, from), up);
    const backlog = await readCopyBacklog(place('flood'));
    expect([backlog.names.length, backlog.lost, lost]).toEqual([maxExtraUncopiedRuns + 3, 497, 497]);
  });

  test('stay within their limit while PostgreSQL is down, even if the same run ends several times', async () => {
    for (const [at, uid] of ['a', 'a', 'b', 'c', 'd', 'd'].entries())
      await addToPlace(place('away'), { uid, endedAtMs: endedAtMs + at }, { maxRuns: 2, archive: 'Down' });
    const { names, lost } = await readCopyBacklog(place('away'));
    expect([names.toSorted(), lost]).toEqual([[`c ${endedAtMs + 3}`, `d ${endedAtMs + 5}`], 2]);
  });

  test('are not dropped merely because PostgreSQL goes down', async () => {
    await addToPlace(place('outage'), runsOf(8), up);
    expect(await trimPastRuns(place('outage'), { ...up, archive: 'Down' }, endedAtMs)).toBe(0);
    expect(await addToPlace(place('outage'), runsOf(1, 8), { ...up, archive: 'Down' })).toBe(1);
  });

  test('are counted as lost when they become too old', async () => {
    await addToPlace(place('aged'), runsOf(2), up);
    expect(await trimPastRuns(place('aged'), up, endedAtMs + 31 * day)).toBe(2);
  });

  test('are dropped without being counted as lost once the archive is switched off', async () => {
    await addToPlace(place('off'), runsOf(8), up);
    expect(await addToPlace(place('off'), runsOf(1, 8), { maxRuns: 3 })).toBe(0);
    expect(await uidsIn(redisHistoryStore(place('off')))).toHaveLength(3);
  });
});

test('the deletion of an archived run does not replace its record in PostgreSQL, when no Redis takes that deletion', async () => {
  const added: string[] = [];
  const done = () => Promise.resolve();
  const postgres = {
    prepare: done,
    addIndexes: done,
    close: done,
    dropBefore: () => Promise.resolve(0),
    selectMissing: <Run extends { uid: string }>(runs: readonly Run[]) =>
      Promise.resolve(runs.filter(({ uid }) => uid === 'unknown')),
    add: (runs: readonly { uid: string }[]) => Promise.resolve(void added.push(...runs.map(({ uid }) => uid))),
  };
  const held = ['archived', 'unknown', 'retried'].map((uid) => ({
    ...partsOf({ uid, endedAtMs: day }),
    endedAtMs: day,
    keepsRecord: uid !== 'retried',
  }));
  const log = { warn: () => undefined, info: () => undefined } as unknown as JobDeps['log'];
  const history = {
    monitor: new HistoryMonitor({ log, nowMs: () => day }),
    namespaceUidOf: () => Promise.resolve('shop'),
    unwritten: { flush: (write: (namespace: string, runs: object[]) => unknown) => write('shop', held) },
  };
  const deps = { connections: { listReady: () => [] }, history, config: { history: { maxAgeMs: day } }, log };
  await copyTo(postgres, {
    ...deps,
    term: new AbortController().signal,
    nowMs: () => day,
  } as unknown as JobDeps).run?.();
  expect(added).toEqual(['unknown', 'retried']);
});

describe('the count of past workflow runs that were lost before they were archived in PostgreSQL', () => {
  /** Three runs wait for a PostgreSQL that is down. `pass` copies through a connection of the given name. */
  async function backlogIn(namespaceUid: string) {
    const nowMs = () => 41 * day;
    const done = () => Promise.resolve();
    const log = { warn: () => undefined, info: () => undefined } as unknown as JobDeps['log'];
    const monitor = new HistoryMonitor({ log, nowMs });
    const state = { isUp: false, ready: [] as object[] };
    const prepare = () => (state.isUp ? done() : Promise.reject(new Error('the database is down')));
    const none = { selectMissing: () => Promise.resolve([]), dropBefore: () => Promise.resolve(0) };
    const limits = { maxRuns: 3, maxAgeMs: 30 * day, archive: 'Down' } as const;
    const work = copyTo({ ...none, prepare, addIndexes: done, add: done, close: done }, {
      connections: { listReady: () => state.ready },
      history: { monitor, limitsOf: () => limits, unwritten: { flush: done } },
      config: { history: limits },
      term: new AbortController().signal,
      log,
      nowMs,
    } as unknown as JobDeps);
    const add = (uid: string) => addToPlace(place(namespaceUid), { uid, endedAtMs: 40 * day }, limits);
    for (const uid of ['a', 'b', 'c']) await add(uid);
    const pass = async (resultsRunId: string, ...names: string[]) => {
      const store = { results: redis.client(), resultsRunId, settings: { resultKeyPrefix: 'p:' }, namespaceUid };
      state.ready = names.map((name) => ({ ...store, ref: { namespace: 'shop', name } }));
      await work.run?.();
      return monitor.healthOf('shop')?.lost;
    };
    return { add, pass, state };
  }

  test('includes the runs that were waiting in a Redis that restarts without its data', async () => {
    const { add, pass } = await backlogIn('restarted');
    expect(await pass('first', 'main')).toBe(0);
    await pass('first');
    await redis.client().del(await redis.client().keys('p:arp:past:restarted:*'));
    await add('d');
    expect([await pass('second', 'main'), await pass('second', 'main')]).toEqual([2, 2]);
  });

  test('rises by one for a run that was dropped for lack of room, and not for a run that was archived through another connection', async () => {
    const { add, pass, state } = await backlogIn('shared');
    await pass('first', 'main', 'other');
    await add('d');
    expect(await pass('first', 'main', 'other')).toBe(1);
    state.isUp = true;
    expect([await pass('second', 'other'), await pass('second', 'main')]).toEqual([1, 1]);
  });
});
