import { expect, test } from 'vitest';
import type { PastSummary } from '#core/history/past-run.ts';
import { latestFirst, type HistoryStore } from '#io/history/history-store.ts';
import { addPastRuns, type HistoryLocation } from '#io/history/redis/redis-history.ts';

export const day = 86_400_000;

export interface Ended {
  readonly uid: string;
  readonly endedAtMs: number;
  readonly seconds?: number;
  readonly isCopied?: boolean;
  readonly workflow?: string;
}

export function partsOf({ uid, endedAtMs, workflow = 'nightly' }: Ended) {
  const texts = { uid, workflow, state: 'Succeeded', message: '\u0000', finishedAt: '2026-12-01T00:00:00Z' };
  const summary: PastSummary = { ...texts, total: 1, done: 1, failed: 0, tasks: ['a'], queues: ['q'], labels: {} };
  return { summary, details: { failures: [], steps: [], spec: { task: uid, at: endedAtMs } } };
}

/** Several runs are added in one call. */
export async function addToPlace(
  place: HistoryLocation,
  ended: Ended | readonly Ended[],
  maxRuns = 2_000,
): Promise<void> {
  const runs = [ended].flat().map((run) => {
    const { endedAtMs, seconds, isCopied = false } = run;
    const timed = seconds === undefined ? undefined : { shape: 's', times: { seconds, ends: {} } };
    return { ...partsOf(run), endedAtMs, timed, isCopied };
  });
  await addPastRuns(place, runs, { maxRuns, maxAgeMs: 30 * day });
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
  add: (namespaceUid: string, run: Ended) => Promise<void>,
  open: (namespaceUid: string) => HistoryStore,
): void {
  test('has the latest run first, page by page, and each once', async () => {
    const runs = ['a', 'b', 'c', 'd', 'e'].map((uid, at) => ({ uid, endedAtMs: 30 * day + Math.floor(at / 2) }));
    for (const run of runs) await add('shop', run);
    const inOrder = runs.toSorted(latestFirst).map(({ uid }) => uid);
    expect(inOrder).toEqual(['e', 'd', 'c', 'b', 'a']);
    for (const most of [1, 2, 500]) expect(await uidsIn(open('shop'), most)).toEqual(inOrder);
    expect(await uidsIn(open('other'))).toEqual([]);
  });

  test('replaces a run that is recorded again', async () => {
    for (const endedAtMs of [40 * day, 41 * day]) await add('mill', { uid: 'a', endedAtMs });
    const [run, ...others] = await open('mill').pageAfter(undefined, 10);
    expect([run?.endedAtMs, run?.summary.message, others.length]).toEqual([41 * day, '\u0000', 0]);
    expect(await open('mill').details('a')).toMatchObject({ spec: { at: 41 * day } });
    expect(await open('mill').details('none')).toEqual({ failures: [], steps: [] });
  });
}
