import { expect, test } from 'vitest';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { beginRun, json, outbox, request, slot, succeeded } from '../../support/runs/run-requests.ts';
import type { OpenRunStore } from '../../support/runs/run-stores.ts';

const expansions = [{ step: 3, base: 8, count: 10, width: 3 }];

/** What every run store promises of texts that its callers do not hold. */
export function runStoreTextsSuite(open: () => Promise<OpenRunStore>): void {
  test('the store of workflow runs returns the results of individual tasks, including `map` items, and nothing for a task without a result', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { expansions, records: [succeeded(1, '"ü"'), succeeded(37, '[2.0]')] }));
    const { maps } = (await store.read(run))!;
    expect(await store.texts(run, maps, [37, 2, 1])).toEqual(['[2.0]', undefined, '"ü"']);
    expect(await store.texts(run, maps, [])).toEqual([]);
    const many = Array.from({ length: 2_500 }, (_, i) => (i % 2 === 0 ? 1 : 37));
    expect(await store.texts(run, maps, many)).toEqual(many.map((at) => (at === 1 ? '"ü"' : '[2.0]')));
  });

  test('restoring a workflow run keeps the stored task results that the restored state refers to, and deletes the others', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    const records = [succeeded(1, '"stays"'), succeeded(0, '"goes"'), succeeded(37, '"stays too"')];
    await store.advance(run, request(fence, 0, { expansions, records }));
    const known = (await store.read(run))!;
    const kept = new Map<number, RetainedText>([
      [1, 7],
      [7, json('"new"')],
      [2, 100],
      [37, 11],
    ]);
    const head = { ...known.head, rev: 9 };
    expect(await store.restore(run, { ...known, head, kept, fence })).toEqual({ ok: true, rev: 9 });
    const stands = (await store.read(run))!.kept;
    expect([...stands].sort(([one], [other]) => one - other)).toEqual([
      [1, '"stays"'],
      [7, '"new"'],
      [37, '"stays too"'],
    ]);
  });
}

const long = `"${'x'.repeat(900_000)}"`;

/** What a store promises that does not send all of a run that keeps much. */
export function lengthsSuite(open: () => Promise<OpenRunStore>): void {
  test('reading a workflow run that holds much data returns only the lengths of long task results, but all failures in full', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    const failure = json(`{"exc":${JSON.stringify('e'.repeat(30_000))},"traceback":null}`);
    const failed = Array.from({ length: 100 }, (_, i) => ({ at: 100 + i, slot: slot('Failed'), keep: failure }));
    const records = [succeeded(1, long), succeeded(2, '2'), ...failed];
    const publishes = [outbox(3, 'e')];
    await store.advance(run, request(fence, 0, { records, publishes }));
    const begin = await store.begin({ uid: run.uid, planVersion: 1, digest: 'd1', fence });
    const refused = await store.advance(run, request(fence, 0));
    const given = [await store.read(run), 'stored' in begin && begin.stored, 'stored' in refused && refused.stored];
    for (const stored of given) {
      if (typeof stored !== 'object') throw new Error('nothing given');
      expect(stored.kept.get(1)).toBe(long.length);
      expect(stored.outbox).toEqual(['e']);
      expect(new Set(failed.map(({ at }) => stored.kept.get(at)))).toEqual(new Set([failure]));
    }
    expect(await store.texts(run, new Map(), [1, 2])).toEqual([long, '2']);
  });
}
