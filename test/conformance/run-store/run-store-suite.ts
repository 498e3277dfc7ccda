import { expect, test } from 'vitest';
import { limits } from '#core/base/limits.ts';
import { run48Of } from '#core/base/task-id.ts';
import type { AdvanceRequest } from '#core/runs/workflow/state/advance.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import { run48Candidates } from '#io/runs/run-keys.ts';
import type { BeginResponse } from '#io/runs/run-store.ts';
import {
  beginRun,
  json,
  newUid,
  outbox,
  push,
  request,
  shard,
  slot,
  succeeded,
} from '../../support/runs/run-requests.ts';
import type { OpenRunStore } from '../../support/runs/run-stores.ts';

function accepted(answer: BeginResponse): Extract<BeginResponse, { ok: true }> {
  if (!answer.ok) throw new Error(`refused: ${answer.refusal}`);
  return answer;
}

/** What every run store promises, of maps and of loss apart. */
export function runStoreSuite(open: () => Promise<OpenRunStore>): void {
  beginSuite(open);
  advanceSuite(open);
  refusalSuite(open);
  endSuite(open);
}

function beginSuite(open: () => Promise<OpenRunStore>): void {
  test('a new workflow run is stored empty, at revision 0', async () => {
    const { store } = await open();
    const uid = newUid();
    const fence = await store.takeShard(shard);
    const now = await store.nowMs();
    const answer = accepted(await store.begin({ uid, planVersion: 7, digest: 'abc', fence }));
    expect(answer).toMatchObject({ isNew: true, run: { uid, run48: run48Of(uid) } });
    const { begunAtMs, ...head } = answer.stored.head;
    expect(head).toEqual({
      uid,
      rev: 0,
      round: 0,
      roundsAt: [],
      retried: 0,
      planVersion: 7,
      digest: 'abc',
      cancelled: '',
    });
    expect(begunAtMs).toBeGreaterThanOrEqual(now);
    expect(begunAtMs).toBeLessThanOrEqual(await store.nowMs());
    const { slots, kept, maps, backlogCounts, outbox: waiting } = answer.stored;
    expect([slots.length, kept.size, maps.size, backlogCounts.size, waiting]).toEqual([0, 0, 0, 0, []]);
  });

  test('starting the same workflow run again returns the stored run, even if the spec differs', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: [succeeded(1, '1.0')], publishes: [outbox(2, 'entry')] }));
    const again = accepted(
      await store.begin({ uid: run.uid, planVersion: 2, digest: 'other', fence, mustExist: true }),
    );
    expect(again).toMatchObject({ isNew: false, run });
    expect(again.stored.head).toMatchObject({ rev: 1, planVersion: 1, digest: 'd1' });
    expect([...again.stored.kept]).toEqual([[1, '1.0']]);
    expect(again.stored.outbox).toEqual(['entry']);
  });

  test('the store of workflow runs remembers which concurrency limit (`spec.limit`) a run counts against', async () => {
    const { store } = await open();
    const { run: plain, fence } = await beginRun(store);
    const uid = newUid();
    const permit = 'release limit:ml/release/a ü';
    const { run } = accepted(await store.begin({ uid, planVersion: 1, digest: 'd1', fence, permit }));
    await store.advance(run, request(fence, 0, { records: [succeeded(1, '1.0')] }));
    expect((await store.read(run))?.head.permit).toBe(permit);
    expect(await store.permits([plain.uid, uid, newUid()])).toEqual([undefined, permit, undefined]);
  });

  test('the store of workflow runs does not recreate a missing run when the caller says that the run must already exist', async () => {
    const { store } = await open();
    const uid = newUid();
    const fence = await store.takeShard(shard);
    const answer = await store.begin({ uid, planVersion: 1, digest: 'd1', fence, mustExist: true });
    expect(answer).toEqual({ ok: false, refusal: 'HeadMissing' });
    expect((await store.registered(shard)).filter((run) => run.uid === uid)).toEqual([]);
  });

  test('the store of workflow runs gives different short (48-bit) ids to active runs whose UIDs would yield the same short id', async () => {
    const { store } = await open();
    const first = await beginRun(store);
    const twins = ['1', '2', '3'].map((end) => `${first.run.uid.slice(0, -1)}${end}`.replace('-4000-', `-400${end}-`));
    const keys = [first.run];
    for (const uid of twins) keys.push((await beginRun(store, uid, first.fence)).run);
    expect(keys.map(({ run48 }) => run48)).toEqual(run48Candidates(run48Of(first.run.uid)));
    expect(keys.every(({ run48 }) => run48.startsWith('ab'))).toBe(true);
    const again = accepted(await store.begin({ uid: twins[1]!, planVersion: 1, digest: 'd1', fence: first.fence }));
    expect(again.run).toEqual(keys[2]);
    const fifth = { uid: first.run.uid.replace('-4000-', '-4009-'), planVersion: 1, digest: '', fence: first.fence };
    await expect(store.begin(fifth)).rejects.toMatchObject({ name: 'RunStoreUnavailable' });
  });

  test('the store of workflow runs refuses to start a run with an outdated fencing token, and returns the current token', async () => {
    const { store } = await open();
    const old = await store.takeShard(shard);
    const fence = await store.takeShard(shard);
    expect(fence).toBe(old + 1);
    const uid = newUid();
    const answer = await store.begin({ uid, planVersion: 1, digest: '', fence: old });
    expect(answer).toEqual({ ok: false, refusal: 'StaleFence', fence });
    expect((await store.registered(shard)).map((run) => run.uid)).not.toContain(uid);
    expect(await store.read({ uid, run48: run48Of(uid) })).toBeUndefined();
  });

  test('the store of workflow runs reports the fencing token of a shard of runs, and which operator took the shard last', async () => {
    const { store } = await open();
    await store.takeShard(1, 'first term');
    const fence = await store.takeShard(1, 'second term');
    expect((await store.fences(2))[1]).toEqual({ fence, taken: { fence, holder: 'second term' } });
  });

  test('the store of workflow runs keeps the fencing tokens of different shards independent', async () => {
    const { store } = await open();
    const before = await store.takeShard(0);
    await store.takeShard(1);
    expect(await store.takeShard(0)).toBe(before + 1);
  });

  test('the store of workflow runs lists exactly the active runs of a shard', async () => {
    const { store } = await open();
    const { run } = await beginRun(store);
    expect(await store.registered(shard)).toContainEqual(run);
    expect(await store.registered(shard + 1)).not.toContainEqual(run);
  });
}

function advanceSuite(open: () => Promise<OpenRunStore>): void {
  test('the store of workflow runs returns task states as they were written, in any order, with zeros for tasks that have no state yet', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    const first = slot('Lost', { lost: 15, carried: true, attempt: 0xfffe, atTicks: 0xfffffff0 });
    const records = [
      { at: 5, slot: first },
      { at: 2, slot: slot('Running', { attempt: 256 }) },
    ];
    expect(await store.advance(run, request(fence, 0, { records }))).toEqual({ ok: true, rev: 1 });
    const { slots } = (await store.read(run))!;
    expect(slots.length).toBe(48);
    expect(readSlot(slots, 5)).toEqual(first);
    expect(readSlot(slots, 2)).toEqual(records[1]!.slot);
    expect(readSlot(slots, 3)).toEqual(slot('Waiting', { atTicks: 0 }));
  });

  test.each([
    '1.0',
    'NaN',
    '-Infinity',
    '123456789012345678901234567890',
    '"ü€😀\\u0000\\ud83d\\r\\n"',
    '{"a" :  [ 1e400 , "\u2028"] }',
    `"${'ä'.repeat(100_000)}"`,
    '""',
  ])('the store of workflow runs returns a task result byte for byte: %.24s', async (text) => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: [succeeded(3, text)] }));
    expect((await store.read(run))!.kept.get(3)).toBe(text);
  });

  test('the store of workflow runs keeps the first outcome and result recorded for a step, and ignores later ones', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: [succeeded(1, '"first"')] }));
    const later = [{ at: 1, slot: slot('Failed'), keep: json('"later"') }, succeeded(2, '2')];
    expect(await store.advance(run, request(fence, 1, { records: later }))).toEqual({ ok: true, rev: 2 });
    const stored = (await store.read(run))!;
    expect(readSlot(stored.slots, 1).state).toBe('Succeeded');
    expect([...stored.kept]).toEqual([
      [1, '"first"'],
      [2, '2'],
    ]);
  });

  test('the store of workflow runs keeps the first outcome when one call contains two outcomes for the same step', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    const records = [{ at: 1, slot: slot('Running') }, succeeded(1, '"first"'), succeeded(1, '"second"')];
    await store.advance(run, request(fence, 0, { records }));
    const stored = (await store.read(run))!;
    expect([...stored.kept]).toEqual([[1, '"first"']]);
    expect(readSlot(stored.slots, 1).state).toBe('Succeeded');
  });

  test("the store of workflow runs publishes a run's messages to each Redis list in the given order", async () => {
    const { store, pushed } = await open();
    const { run, fence } = await beginRun(store);
    const a = `a-${run.run48}`;
    const b = `b-${run.run48}`;
    const publishes = [push(0, 'm0', a), push(1, 'm1', b), push(2, 'm2', a), push(3, 'm3', a)];
    await store.advance(run, request(fence, 0, { publishes }));
    await store.advance(run, request(fence, 1, { publishes: [push(4, 'm4', a)] }));
    expect(await pushed(a)).toEqual(['m0', 'm2', 'm3', 'm4']);
    expect(await pushed(b)).toEqual(['m1']);
    const { slots } = (await store.read(run))!;
    expect([0, 1, 2, 3, 4].map((step) => readSlot(slots, step).state)).toEqual(Array(5).fill('Published'));
  });

  test('the store of workflow runs keeps a message for an external broker until the operator confirms that it was published', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { publishes: [outbox(0, 'é1'), outbox(1, 'e2'), outbox(2, 'e3')] }));
    expect((await store.read(run))!.outbox).toEqual(['é1', 'e2', 'e3']);
    await store.clearOutbox(run, ['é1', 'e2']);
    await store.clearOutbox(run, ['é1', 'e2']);
    expect((await store.read(run))!.outbox).toEqual(['e3']);
  });

  test("the store of workflow runs keeps a count of a run's ready but unsent tasks for each queue, and removes a count of zero", async () => {
    const { store, held } = await open();
    const { run, fence } = await beginRun(store);
    const other = await beginRun(store, newUid(), fence);
    const told = (q: number, other: number) => ({
      backlogCounts: [
        { queue: 'q', held: q },
        { queue: 'other', held: other },
      ],
    });
    await store.advance(other.run, request(fence, 0, told(9, 9)));
    await store.advance(run, request(fence, 0, told(5, 1)));
    await store.advance(run, request(fence, 1, told(3, 0)));
    expect([await held(run, 'q'), await held(run, 'other')]).toEqual([3, 0]);
    await store.advance(run, request(fence, 2, { backlogCounts: [{ queue: 'other', held: 100_000 }] }));
    expect([await held(run, 'q'), await held(run, 'other')]).toEqual([3, 100_000]);
    expect((await store.read(run))!.backlogCounts).toEqual(
      new Map([
        ['q', 3],
        ['other', 100_000],
      ]),
    );
    expect([await held(other.run, 'q'), await held(other.run, 'other')]).toEqual([9, 9]);
  });

  test.each(['Cancelled', 'DeadlineExceeded'] as const)(
    'the store of workflow runs keeps the first reason for which a run was cancelled, and ignores later reasons: %s',
    async (cancel) => {
      const { store } = await open();
      const { run, fence } = await beginRun(store);
      await store.advance(run, request(fence, 0, { cancel }));
      await store.advance(run, request(fence, 1, { records: [succeeded(0, '1')] }));
      expect((await store.read(run))!.head).toMatchObject({ cancelled: cancel, rev: 2 });
      for (const [i, later] of (['Cancelled', 'DeadlineExceeded'] as const).entries()) {
        await store.advance(run, request(fence, 2 + i, { cancel: later }));
      }
      expect((await store.read(run))!.head).toMatchObject({ cancelled: cancel, rev: 4 });
    },
  );

  test('the store of workflow runs accepts pipelined writes, each based on the revision that the previous write will produce', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    const calls = [0, 1, 2, 3].map((rev) =>
      store.advance(run, request(fence, rev, { records: [succeeded(rev, '1')] })),
    );
    expect(await Promise.all(calls)).toEqual([1, 2, 3, 4].map((rev) => ({ ok: true, rev })));
  });

  test('the store of workflow runs accepts 500 messages in one call, and refuses 501', async () => {
    const { store, pushed } = await open();
    const { run, fence } = await beginRun(store);
    const list = `many-${run.run48}`;
    const publishes = Array.from({ length: limits.publishesPerCall + 1 }, (_, step) => push(step, `m${step}`, list));
    await expect(store.advance(run, request(fence, 0, { publishes }))).rejects.toThrow(RangeError);
    expect((await store.read(run))!.head.rev).toBe(0);
    publishes.pop();
    await store.advance(run, request(fence, 0, { publishes }));
    expect(await pushed(list)).toEqual(publishes.map((_, step) => `m${step}`));
  });
}

function refusalSuite(open: () => Promise<OpenRunStore>): void {
  /** A request that would change everything there is. */
  const full = (fence: number, rev: number, list: string): AdvanceRequest =>
    request(fence, rev, {
      records: [succeeded(1, '2')],
      publishes: [push(2, 'message', list), outbox(3, 'entry')],
      expansions: [{ step: 5, base: 9, count: 3, width: 1 }],
      backlogCounts: [{ queue: 'refused', held: 3 }],
      cancel: 'Cancelled',
    });

  async function prepared(open: () => Promise<OpenRunStore>) {
    const opened = await open();
    const { run, fence } = await beginRun(opened.store);
    await opened.store.advance(run, request(fence, 0, { records: [succeeded(0, '1.0')] }));
    const list = `refused-${run.run48}`;
    const isUntouched = async (): Promise<void> => {
      expect(await opened.pushed(list)).toEqual([]);
      expect(await opened.held(run, 'refused')).toBe(0);
    };
    return { ...opened, run, fence, list, isUntouched };
  }

  test('the store of workflow runs refuses a write to a run whose main record is missing, and changes nothing', async () => {
    const { store, run, fence, list, lose, isUntouched } = await prepared(open);
    await lose(run);
    expect(await store.advance(run, full(fence, 1, list))).toEqual({ ok: false, refusal: 'HeadMissing' });
    expect(await store.read(run)).toBeUndefined();
    await isUntouched();
  });

  test('the store of workflow runs refuses a write with an outdated fencing token, returns the current token, and changes nothing', async () => {
    const { store, run, fence, list, isUntouched } = await prepared(open);
    const before = await store.read(run);
    await store.takeShard(shard);
    const answer = await store.advance(run, full(fence, 1, list));
    expect(answer).toEqual({ ok: false, refusal: 'StaleFence', fence: fence + 1 });
    expect(await store.read(run)).toEqual(before);
    await isUntouched();
    expect(await store.advance(run, full(fence + 1, 1, list))).toEqual({ ok: true, rev: 2 });
  });

  test.each([0, 2])(
    'the store of workflow runs refuses a write based on the wrong revision %i, and returns the stored run',
    async (rev) => {
      const { store, run, fence, list, isUntouched } = await prepared(open);
      const before = (await store.read(run))!;
      const answer = await store.advance(run, full(fence, rev, list));
      expect(answer).toMatchObject({ ok: false, refusal: 'StaleRev' });
      if (!('stored' in answer)) throw new Error('nothing given');
      expect(answer.stored).toMatchObject({ head: before.head, kept: before.kept, outbox: [] });
      expect(readSlot(answer.stored.slots, 0)).toEqual(slot('Succeeded'));
      expect(await store.read(run)).toEqual(before);
      await isUntouched();
    },
  );

  test('for a cancelled run, the store of workflow runs publishes clean-up tasks but refuses a write that also contains other tasks', async () => {
    const { store, run, fence, list, pushed, isUntouched } = await prepared(open);
    await store.advance(run, request(fence, 1, { cancel: 'Cancelled' }));
    const cleanUp = { ...push(4, 'clean', list), isCleanUp: true };
    const before = await store.read(run);
    const mixed = request(fence, 2, { records: [succeeded(1, '2')], publishes: [cleanUp, push(5, 'late', list)] });
    const answer = await store.advance(run, mixed);
    expect(answer).toMatchObject({
      ok: false,
      refusal: 'Cancelled',
      stored: { head: { rev: 2, cancelled: 'Cancelled' } },
    });
    expect(await store.read(run)).toEqual(before);
    await isUntouched();
    expect(await store.advance(run, request(fence, 2, { publishes: [cleanUp] }))).toEqual({ ok: true, rev: 3 });
    expect(await pushed(list)).toEqual(['clean']);
  });

  test('the store of workflow runs refuses one of two writes that are based on the same revision', async () => {
    const { store, run, fence, list, pushed } = await prepared(open);
    const both = ['mine', 'yours'].map((message) =>
      store.advance(run, request(fence, 1, { publishes: [push(2, message, list)] })),
    );
    expect((await Promise.all(both)).map(({ ok }) => ok)).toEqual([true, false]);
    expect(await pushed(list)).toEqual(['mine']);
  });
}

function endSuite(open: () => Promise<OpenRunStore>): void {
  test('an ended workflow run is no longer listed as active, but can still be read', async () => {
    const { store, held } = await open();
    const { run, fence } = await beginRun(store);
    const backlogCounts = ['q', 'other'].map((queue) => ({ queue, held: 1 }));
    await store.advance(run, request(fence, 0, { records: [succeeded(0, '1')], backlogCounts }));
    for (const _ of [1, 2]) await store.end(run);
    expect(await store.registered(shard)).not.toContainEqual(run);
    expect([await held(run, 'q'), await held(run, 'other')]).toEqual([0, 0]);
    expect((await store.read(run))!.backlogCounts.size).toBe(0);
    expect((await store.read(run))!.kept.get(0)).toBe('1');
  });

  test('an ended workflow run that is restarted is listed as active again under the same id', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    await store.end(run);
    const twin = await beginRun(store, run.uid.replace('-4000-', '-4001-'), fence);
    expect(twin.run.run48).toBe(run48Candidates(run.run48)[1]);
    await store.end(run);
    expect(await store.registered(shard)).toContainEqual(twin.run);
    await store.end(twin.run);
    const again = accepted(await store.begin({ uid: run.uid, planVersion: 1, digest: 'd1', fence }));
    expect(again).toMatchObject({ isNew: false, run });
    expect(await store.registered(shard)).toContainEqual(run);
  });
}
