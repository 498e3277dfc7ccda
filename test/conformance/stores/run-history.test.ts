import { describe, expect, test } from 'vitest';
import { readPastTimes, redisHistoryStore, type HistoryLocation } from '#io/history/redis/redis-history.ts';
import { readUncopied } from '#io/history/redis/uncopied-runs.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { addToPlace, day, runHistorySuite, uidsIn, type Ended } from './run-history-suite.ts';

const redis = redisFixture();
const place = (namespaceUid: string): HistoryLocation => ({ client: redis.client(), prefix: 'p:', namespaceUid });
const addToRedis = (namespaceUid: string, run: Ended, maxRuns?: number) =>
  addToPlace(place(namespaceUid), run, maxRuns);

describe('the history in Redis', () => {
  runHistorySuite(addToRedis, (uid) => redisHistoryStore(place(uid)));

  test('keeps the latest runs, no more and no longer than asked for', async () => {
    await addToRedis('bounds', { uid: 'old', endedAtMs: day });
    for (const [at, uid] of ['a', 'b', 'c', 'd'].entries())
      await addToRedis('bounds', { uid, endedAtMs: 40 * day + at }, 3);
    expect(await uidsIn(redisHistoryStore(place('bounds')))).toEqual(['d', 'c', 'b']);
    const client = redis.client();
    const lives = await Promise.all((await client.keys('p:arp:past:bounds:*')).map((key) => client.ttl(key)));
    expect(Math.min(...lives)).toBeGreaterThan(0);
  });

  test('has the times of the last runs with the same steps, of each run once', async () => {
    for (const seconds of [5, 6]) await addToRedis('times', { uid: 'a', endedAtMs: 40 * day, seconds });
    await addToRedis('times', { uid: 'b', endedAtMs: 41 * day, seconds: 9 });
    expect((await readPastTimes(place('times'), 's')).map(({ seconds }) => seconds)).toEqual([9, 6]);
  });

  test('has of several runs in one call what it would have of one after the other', async () => {
    const runs = Array.from({ length: 250 }, (_, at) => ({
      uid: `run-${1_000 + (at === 249 ? 247 : at)}`,
      endedAtMs: (at === 0 ? 1 : 40) * day + at,
      isCopied: at % 2 === 1,
      ...(at % 3 === 0 && { seconds: at + 1 }),
    }));
    await addToPlace(place('together'), runs, 5);
    for (const run of runs) await addToRedis('singly', run, 5);
    const kept = async (name: string) => {
      const store = redisHistoryStore(place(name));
      const [page, { names }] = [await store.pageAfter(undefined, 500), await readUncopied(place(name), 500)];
      const details = await Promise.all(runs.map(({ uid }) => store.details(uid)));
      return { page, details, times: await readPastTimes(place(name), 's'), uncopied: names.toSorted() };
    };
    const together = await kept('together');
    expect(together.page.map(({ uid }) => uid)).toEqual(['run-1247', 'run-1248', 'run-1246', 'run-1245', 'run-1244']);
    expect(together).toEqual(await kept('singly'));
  });

  test('notes no more runs for a PostgreSQL that is away than it keeps, however often they end', async () => {
    const endedAtMs = 1_798_000_000_001;
    for (const [at, uid] of ['a', 'a', 'b', 'c', 'd', 'd'].entries())
      await addToRedis('away', { uid, endedAtMs: endedAtMs + at, isCopied: true }, 2);
    const { names } = await readUncopied(place('away'), 10);
    expect(names.toSorted()).toEqual([`c ${endedAtMs + 3}`, `d ${endedAtMs + 5}`]);
  });
});
