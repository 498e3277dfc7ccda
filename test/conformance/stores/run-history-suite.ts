import { expect, test } from 'vitest';
import type { PastSummary } from '#core/runs/history/past-run.ts';
import { latestFirst, type HistoryStore } from '#io/history/history-store.ts';
import { addPastRuns, type HistoryLimits, type HistoryLocation } from '#io/history/redis/redis-history.ts';

export const day = 86_400_000;

export interface Ended {
  readonly uid: string;
  readonly endedAtMs: number;
  readonly seconds?: number;
  readonly keepsRecord?: boolean;
  readonly template?: string;
  readonly workflow?: string;
}

export function partsOf({ uid, endedAtMs, workflow = 'nightly', template = 'train' }: Ended) {
  const texts = { uid, workflow, template, state: 'Succeeded', message: '\u0000', finishedAt: '2026-12-01T00:00:00Z' };
  const summary: PastSummary = { ...texts, total: 1, done: 1, failed: 0, tasks: ['a'], queues: ['q'], labels: {} };
  return { summary, details: { failures: [], steps: [], spec: { task: uid, at: endedAtMs } } };
}

/** Several runs are added in one call. Returns how many runs were lost. */
export async function addToPlace(
  place: HistoryLocation,
  ended: Ended | readonly Ended[],
  limits: Partial<HistoryLimits> = {},
): Promise<number> {
  const runs = [ended].flat().map((run) => {
    const { endedAtMs, seconds, keepsRecord = false } = run;
    const timed = seconds === undefined ? undefined : { shape: 's', times: { seconds, ends: {} } };
    return { ...partsOf(run), endedAtMs, timed, keepsRecord };
  });
  return addPastRuns(place, runs, { maxRuns: 2_000, maxAgeMs: 30 * day, ...limits });
}

export async function uidsIn(store: HistoryStore, most = 500): Promise<readonly string[]> {
  const uids: string[] = [];
  for (
    let page = await store.pageAfter(undefined, most);
    page.length > 0;
    page = await store.pageAfter(page.at(-1), most)
  )
    uids.push(...page.map(({ uid }) => uid));
  return uids;
}

/** What every store of past runs does with those of one namespace. */
export function runHistorySuite(
  add: (namespaceUid: string, run: Ended) => Promise<unknown>,
  open: (namespaceUid: string) => HistoryStore,
): void {
  test('the history of workflow runs lists the latest run first, page by page, and each run once', async () => {
    const runs = ['a', 'b', 'c', 'd', 'e'].map((uid, at) => ({ uid, endedAtMs: 30 * day + Math.floor(at / 2) }));
    for (const run of runs) await add('shop', run);
    const inOrder = runs.toSorted(latestFirst).map(({ uid }) => uid);
    expect(inOrder).toEqual(['e', 'd', 'c', 'b', 'a']);
    for (const most of [1, 2, 500]) expect(await uidsIn(open('shop'), most)).toEqual(inOrder);
    expect(await uidsIn(open('other'))).toEqual([]);
  });

  test('the history of workflow runs can be paged through for one workflow template, skipping the runs of other templates', async () => {
    for (const [at, template] of ['score', 'train', 'train', 'score', 'train'].entries())
      await add('lab', { uid: `${at}`, endedAtMs: 40 * day + at, template });
    const first = await open('lab').pageAfter(undefined, 1, { source: 'score' });
    const next = await open('lab').pageAfter(first[0], 1, { source: 'score' });
    expect([...first, ...next].map(({ uid }) => uid)).toEqual(['3', '0']);
  });

  test('the history of workflow runs replaces a run that is recorded again', async () => {
    for (const endedAtMs of [40 * day, 41 * day]) await add('mill', { uid: 'a', endedAtMs });
    const [run, ...others] = await open('mill').pageAfter(undefined, 10);
    expect([run?.endedAtMs, run?.summary.message, others.length]).toEqual([41 * day, '\u0000', 0]);
    expect(await open('mill').details('a')).toMatchObject({ spec: { at: 41 * day } });
    expect(await open('mill').details('none')).toEqual({ failures: [], steps: [] });
  });

  test('the history of workflow runs omits a deleted run, even if it is recorded again, until it ends after its deletion', async () => {
    const deleted = { uid: 'b', endedAtMs: 41 * day };
    for (const run of [{ uid: 'a', endedAtMs: 40 * day }, deleted]) await add('bank', run);
    await add('other-bank', deleted);
    await open('bank').remove('b', 42 * day);
    await add('bank', deleted);
    await add('bank', { ...deleted, endedAtMs: 42 * day });
    expect(await uidsIn(open('bank'), 1)).toEqual(['a']);
    expect(await open('bank').pageAfter(undefined, 10, { source: 'train' })).toHaveLength(1);
    expect(await open('bank').details('b')).toEqual({ failures: [], steps: [] });
    expect(await uidsIn(open('other-bank'))).toEqual(['b']);
    await add('bank', { ...deleted, endedAtMs: 43 * day });
    expect(await uidsIn(open('bank'))).toEqual(['b', 'a']);
  });
}
