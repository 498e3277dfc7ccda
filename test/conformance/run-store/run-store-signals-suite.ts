import { expect, test } from 'vitest';
import type { SignalWrite } from '#core/runs/workflow/signals/store-signal.ts';
import { beginRun, json, push, request, slot, succeeded } from '../../support/runs/run-requests.ts';
import type { OpenRunStore } from '../../support/runs/run-stores.ts';

const signal = { value: json('1.0'), sender: 'ü', verified: true, note: '"', atMs: 5, round: 0 };
const write: SignalWrite = { key: '2', signal, guard: { at: 2, state: 'Scheduled' } };
const waits = [{ at: 2, slot: slot('Scheduled') }];

/** What every run store promises of signals, and of what loops discard. */
export function runStoreSignalsSuite(open: () => Promise<OpenRunStore>): void {
  async function waiting() {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: waits, signalled: 0 }));
    return { store, run, fence };
  }

  test('the store of workflow runs accepts only the first signal, such as an approval, that is sent to a `wait` step', async () => {
    const { store, run, fence } = await waiting();
    expect([await store.storeSignal(run, write), await store.storeSignal(run, write)]).toEqual([true, false]);
    expect(await store.takeSignalled()).toContain(run.uid);
    expect(await store.takeSignalled()).not.toContain(run.uid);
    const timeout = { records: [{ at: 2, slot: slot('Failed') }] };
    expect(await store.advance(run, request(fence, 1, { ...timeout, signalled: 0 }))).toMatchObject({
      refusal: 'StaleRev',
      stored: { head: { rev: 1, signalled: 1 }, signals: new Map([['2', signal]]) },
    });
    expect(await store.advance(run, request(fence, 1, { signalled: 1 }))).toEqual({ ok: true, rev: 2 });
    expect((await store.read(run))?.signals?.get('2')).toEqual(signal);
  });

  test.each([
    { why: 'its step has ended', change: { records: [{ at: 2, slot: slot('Failed') }] }, guard: write.guard },
    { why: 'the run is cancelled', change: { cancel: 'Cancelled' as const }, guard: write.guard },
    {
      why: 'a new round has begun',
      change: { newRound: { slots: new Uint8Array(24), atTicks: 1, retried: 1 } },
      guard: { slotsBytes: 24 },
    },
    {
      why: 'a map was expanded',
      change: { expansions: [{ step: 0, base: 3, count: 1, width: 1 }] },
      guard: { slotsBytes: 24 },
    },
  ])(
    'the store of workflow runs refuses a signal for a `wait` step if, since the sender read the run, $why',
    async ({ change, guard }) => {
      const { store, run, fence } = await waiting();
      expect(await store.storeSignal(run, { ...write, key: 'before', guard })).toBe(true);
      await store.advance(run, request(fence, 1, change));
      expect(await store.storeSignal(run, { ...write, guard })).toBe(false);
    },
  );

  test("the signals sent to a run's `wait` steps survive a restore of the run, and a retry deletes only the outdated ones", async () => {
    const { store, run, fence } = await waiting();
    for (const key of ['2', '5.0']) await store.storeSignal(run, { ...write, key });
    const known = (await store.read(run))!;
    await store.restore(run, { ...known, head: { ...known.head, rev: 7 }, fence });
    const newRound = { slots: known.slots, atTicks: 1, retried: 1, staleSignals: ['2'] };
    expect(await store.advance(run, request(fence, 7, { newRound, signalled: 2 }))).toMatchObject({ ok: true });
    expect((await store.read(run))?.signals).toEqual(new Map([['5.0', signal]]));
  });

  test("the store of workflow runs deletes the task results of a loop's earlier iteration on request, and keeps the other results", async () => {
    const { store, run, fence } = await waiting();
    await store.storeSignal(run, write);
    const expansions = [{ step: 3, base: 6, count: 3, width: 2 }];
    await store.advance(run, request(fence, 1, { expansions, records: [succeeded(6, '6'), succeeded(8, '8')] }));
    const records = [succeeded(7, '7'), { ...succeeded(9, '9'), discards: { slots: [6, 7], signals: ['2'] } }];
    await store.advance(run, request(fence, 2, { records, publishes: [push(10, 'm')] }));
    const { kept, signals } = (await store.read(run))!;
    expect([new Set(kept.keys()), signals?.size ?? 0]).toEqual([new Set([8, 9]), 0]);
  });
}
