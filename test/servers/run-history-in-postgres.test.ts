import { Client } from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { encodePastRunPart } from '#core/runs/history/past-run.ts';
import { PostgresHistory } from '#io/history/postgres/postgres-history.ts';
import { redisHistoryStore, type HistoryLocation } from '#io/history/redis/redis-history.ts';
import { forgetUncopied, readCopyBacklog, readUncopied } from '#io/history/redis/uncopied-runs.ts';
import {
  addToPlace,
  day,
  partsOf,
  runHistorySuite,
  uidsIn,
  type Ended,
} from '../conformance/stores/run-history-suite.ts';
import { startPostgres, type RunningPostgres } from '../support/servers/postgres.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const redis = redisFixture();
let server: RunningPostgres;
let postgres: PostgresHistory;
beforeAll(async () => {
  server = await startPostgres();
  postgres = new PostgresHistory(server.url);
});
afterAll(async () => {
  await postgres.close();
  await server.stop();
});

const place = (namespaceUid: string): HistoryLocation => ({ client: redis.client(), prefix: 'p:', namespaceUid });

async function addToPostgres(namespaceUid: string, run: Ended): Promise<void> {
  const { summary, details } = partsOf(run);
  const { uid, endedAtMs } = run;
  await postgres.prepare();
  await postgres.add([
    { namespaceUid, uid, endedAtMs, summary: encodePastRunPart(summary), details: encodePastRunPart(details) },
  ]);
}

describe('the run history in PostgreSQL', () => {
  runHistorySuite(addToPostgres, (uid) => postgres.of(uid));

  test('finds the runs of one Workflow among all others', async () => {
    const runs = ['hourly', 'nightly', 'hourly', 'nightly'].map((workflow, at) => ({ uid: `${at}`, workflow, at }));
    for (const { at, ...run } of runs) await addToPostgres('search', { ...run, endedAtMs: 50 * day + at });
    const store = postgres.of('search');
    const first = await store.pageAfter(undefined, 1, { workflow: 'hourly' });
    const next = await store.pageAfter(first[0], 10, { workflow: 'hourly' });
    expect([first, next].map((page) => page.map(({ uid }) => uid))).toEqual([['2'], ['0']]);
  });

  test('finds the runs of a CronWorkflow, including runs that name it only in a label', async () => {
    const labels = { 'arpeggio.dev/cron-workflow': 'hourly' };
    const fields = [
      { labels },
      { schedule: 'hourly' },
      { schedule: 'hourly', template: 'hourly' },
      { state: 'hourly' },
    ];
    await postgres.prepare();
    await postgres.add(
      fields.map((each, at) => {
        const run = { namespaceUid: 'scheduled', uid: `${at}`, endedAtMs: 50 * day + at, details: '{}' };
        return { ...run, summary: JSON.stringify({ uid: run.uid, workflow: 'a', ...each }) };
      }),
    );
    const page = await postgres.of('scheduled').pageAfter(undefined, 10, { source: 'hourly' });
    expect(page.map(({ uid }) => uid)).toEqual(['2', '1', '0']);
  });

  test('adds an index that a table from version 0.8.0 lacks, and rebuilds an index whose build was interrupted', async () => {
    await postgres.prepare();
    const client = new Client(server.url);
    await client.connect();
    onTestFinished(() => client.end());
    const listed = "SELECT indexrelid::regclass::text FROM pg_index WHERE indrelid = 'arpeggio_past_runs'::regclass";
    const validIndexes = async () => (await client.query(`${listed} AND indisvalid ORDER BY 1`)).rows as unknown[];
    const ofNewTable = await validIndexes();
    await client.query(`DROP INDEX arpeggio_past_runs_template;
      UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'arpeggio_past_runs_schedule'::regclass`);
    await postgres.addIndexes();
    expect(await validIndexes()).toEqual(ofNewTable);
  });

  test('drops the oldest runs, a few at a time', async () => {
    for (const endedAtMs of [3, 1, 2, 60 * day]) await addToPostgres('age', { uid: `${endedAtMs}`, endedAtMs });
    expect(await postgres.dropBefore(day, 2)).toBe(2);
    expect(await uidsIn(postgres.of('age'))).toEqual([`${60 * day}`, '3']);
    expect([await postgres.dropBefore(day, 2), await postgres.dropBefore(day, 2)]).toEqual([1, 0]);
  });

  test('does not receive a run that is deleted while it is being copied', async () => {
    const copied = place('deleted');
    await addToPlace(copied, { uid: 'a', endedAtMs: 40 * day }, { archive: 'Up' });
    const { names } = await readCopyBacklog(copied);
    const runs = await readUncopied(copied, names);
    await postgres.prepare();
    for (const store of [postgres.of('deleted'), redisHistoryStore(copied)]) await store.remove('a', 41 * day);
    await postgres.add(runs);
    expect(runs).toHaveLength(1);
    expect(await uidsIn(postgres.of('deleted'))).toEqual([]);
    expect(await postgres.selectMissing(runs)).toEqual([]);
    expect(await readUncopied(copied, names)).toEqual([]);
  });

  test('reports a run as not yet copied from Redis if the run ended a second time while it was being copied', async () => {
    const copied = place('copied');
    await addToPlace(copied, { uid: 'a', endedAtMs: 40 * day }, { archive: 'Up' });
    const { names } = await readCopyBacklog(copied);
    const runs = await readUncopied(copied, names);
    await addToPlace(copied, { uid: 'a', endedAtMs: 41 * day }, { archive: 'Up' });
    await postgres.prepare();
    await postgres.add(runs);
    await forgetUncopied(copied, names);
    const again = await readUncopied(copied, (await readCopyBacklog(copied)).names);
    expect([runs, again].map(([run]) => run?.endedAtMs)).toEqual([40 * day, 41 * day]);
    expect(await postgres.selectMissing([...runs, ...again])).toEqual(again);
    expect(await readCopyBacklog(place('other'))).toEqual({ names: [], lost: 0 });
  });
});
