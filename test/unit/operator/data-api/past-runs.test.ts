import { expect, test } from 'vitest';
import { parseSummary } from '#core/runs/history/past-run.ts';
import type { StoredSummary } from '#io/history/history-store.ts';
import { pastRuns } from '#data-api/contents/past-runs.ts';
import type { HistoryDeps } from '#data-api/contents/history-stores.ts';

/** As many namespaces, each with a hundred runs in PostgreSQL. Counts the runs that were read. */
function historyOf(namespaces: number): { history: HistoryDeps; read: () => number } {
  let read = 0;
  const queues = Array.from({ length: namespaces }, (_, n) => ({
    metadata: { namespace: `n${n}` },
    spec: { connection: 'redis' },
  }));
  const runOf = (uid: string, endedAtMs: number): StoredSummary => {
    return { uid, endedAtMs, summary: parseSummary(JSON.stringify({ uid, workflow: 'nightly' }))! };
  };
  const storeOf = (namespace: string) => ({
    pageAfter: (last: { endedAtMs: number } | undefined, most: number) => {
      const from = last?.endedAtMs ?? 101;
      const page = Array.from({ length: Math.min(most, from - 1) }, (_, at) =>
        runOf(`${namespace}-${from - 1 - at}`, from - 1 - at),
      );
      read += page.length;
      return Promise.resolve(page);
    },
  });
  const gateway = { list: () => Promise.resolve(queues), visit: () => Promise.resolve() };
  const client = {
    call: ({ path }: { path: string }) =>
      Promise.resolve(JSON.stringify({ metadata: { uid: path.split('/').at(-1) } })),
  };
  return { history: { gateway, client, postgres: { of: storeOf } } as unknown as HistoryDeps, read: () => read };
}

test('listing the past runs of a thousand namespaces returns the first run without reading all runs', async () => {
  const { history, read } = historyOf(1_000);
  const warnings: string[] = [];
  for await (const { endedAtMs } of pastRuns(history, { namespace: undefined, hint: {} }, warnings)) {
    expect([endedAtMs, warnings]).toEqual([100, []]);
    break;
  }
  expect(read()).toBeGreaterThan(0);
  expect(read()).toBeLessThan(20_000);
});

test('all past runs are listed, the latest first, however small the pages are', async () => {
  const { history } = historyOf(150);
  const ends: number[] = [];
  for await (const run of pastRuns(history, { namespace: undefined, hint: {} }, [])) ends.push(run.endedAtMs);
  expect(ends).toHaveLength(15_000);
  expect(ends).toEqual(ends.toSorted((one, other) => other - one));
});
