import { expect, test } from 'vitest';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { slotBytes } from '#core/runs/workflow/state/slots.ts';
import type { RunKey, RunStore } from '#io/runs/run-store.ts';
import { beginRun, newUid, outbox, request, shard, succeeded } from '../../support/runs/run-requests.ts';
import type { OpenRunStore } from '../../support/runs/run-stores.ts';

/** What every run store promises about lost data, and about what is read while another writes. */
export function runStoreLossSuite(open: () => Promise<OpenRunStore>): void {
  restoreSuite(open);
  slotsSuite(open);
  fenceSuite(open);
  readSuite(open);
}

/** A run with something everywhere: a map, texts of its members, an outbox, a second round. */
async function fullRun(store: RunStore): Promise<{ run: RunKey; fence: number; known: StoredRun }> {
  const { run, fence } = await beginRun(store);
  const expansions = [{ step: 3, base: 8, count: 10, width: 3, groups: 'AQ-_' }];
  const records = [succeeded(1, '"ü😀"'), succeeded(8, '1.0'), succeeded(37, '[ 2 ]')];
  const publishes = [outbox(5, 'e1'), outbox(6, 'e2')];
  const backlogCounts = [{ queue: 'q', held: 4 }];
  await store.advance(run, request(fence, 0, { expansions, records, publishes, backlogCounts }));
  const { slots } = (await store.read(run))!;
  await store.advance(run, request(fence, 1, { newRound: { slots, atTicks: 12, retried: 1 } }));
  await store.advance(run, request(fence, 2, { cancel: 'Cancelled' }));
  return { run, fence, known: (await store.read(run))! };
}

function restoreSuite(open: () => Promise<OpenRunStore>): void {
  test('the store of workflow runs restores a run whose main record is lost, and accepts further writes to the run', async () => {
    const { store, lose } = await open();
    const { run, fence, known } = await fullRun(store);
    await lose(run);
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 3 });
    expect(await store.read(run)).toEqual(known);
    expect(await store.advance(run, request(fence, 3))).toEqual({ ok: true, rev: 4 });
  });

  test('restoring a workflow run over an older stored state leaves nothing of the older state', async () => {
    const { store, lose, held } = await open();
    const { run, fence, known } = await fullRun(store);
    await lose(run);
    const begun = await store.begin({ uid: run.uid, planVersion: 1, digest: 'older', fence });
    expect(begun.ok && begun.run).toEqual(run);
    const older = { expansions: [{ step: 40, base: 50, count: 2, width: 1 }], records: [succeeded(51, '"old"')] };
    const backlogCounts = ['q', 'old'].map((queue) => ({ queue, held: 9 }));
    await store.advance(run, request(fence, 0, { ...older, publishes: [outbox(2, 'old')], backlogCounts }));
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 3 });
    expect(await store.read(run)).toEqual(known);
    expect([await held(run, 'q'), await held(run, 'old')]).toEqual([4, 0]);
  });

  test.each([0, 1])(
    'the store of workflow runs refuses to restore a run over stored state that is at least as new (newer by %i revisions)',
    async (newer) => {
      const { store } = await open();
      const { run, fence, known } = await fullRun(store);
      if (newer === 1) await store.advance(run, request(fence, 3, { records: [succeeded(2, '"newer"')] }));
      const before = (await store.read(run))!;
      const answer = await store.restore(run, { ...known, kept: new Map(), fence });
      expect(answer).toMatchObject({ ok: false, refusal: 'StaleRev', stored: { head: { rev: 3 + newer } } });
      expect('stored' in answer && answer.stored.kept).toEqual(before.kept);
      expect(await store.read(run)).toEqual(before);
    },
  );

  test('the store of workflow runs refuses a restore with an outdated fencing token, and returns the current token', async () => {
    const { store, lose } = await open();
    const { run, fence, known } = await fullRun(store);
    const newer = await store.takeShard(shard);
    await lose(run);
    const refused = { ok: false, refusal: 'StaleFence', fence: newer };
    expect(await store.restore(run, { ...known, fence })).toEqual(refused);
    expect(await store.read(run)).toBeUndefined();
  });

  test('a workflow run that is restored after Redis lost all data is listed as active again', async () => {
    const { store, wipe, held } = await open();
    const { run, fence, known } = await fullRun(store);
    await wipe();
    expect([await store.registered(shard), await held(run, 'q')]).toEqual([[], 0]);
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 3 });
    expect([await store.registered(shard), await held(run, 'q')]).toEqual([[run], 4]);
    expect(await store.takeShard(shard)).toBe(fence + 1);
  });

  test('the store of workflow runs refuses to restore a run if another run has taken its short id meanwhile', async () => {
    const { store, wipe } = await open();
    const { run, fence, known } = await fullRun(store);
    await wipe();
    const twin = await beginRun(store, run.uid.replace('-4000-', '-4001-'), fence);
    expect(twin.run.run48).toBe(run.run48);
    await expect(store.restore(run, { ...known, fence })).rejects.toMatchObject({ name: 'RunStoreUnavailable' });
    expect(await store.read(run)).toBeUndefined();
    expect(await store.registered(shard)).toEqual([twin.run]);
  });

  test('the store of workflow runs restores 100,000 task results in one call', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    const huge = { base: 3, count: 100_000, width: 1 };
    const kept = new Map(Array.from({ length: huge.count }, (_, i) => [3 + i, succeeded(0, String(i)).keep!] as const));
    const slots = new Uint8Array((3 + huge.count) * slotBytes).fill(16, 3 * slotBytes);
    const { head } = (await store.read(run))!;
    const known = {
      head: { ...head, rev: 9 },
      slots,
      kept,
      maps: new Map([[1, huge]]),
      backlogCounts: new Map(),
      outbox: [],
    };
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 9 });
    const stored = (await store.read(run))!;
    expect([stored.kept.size, stored.kept.get(100_002)]).toEqual([100_000, '99999']);
    expect(Buffer.compare(stored.slots, slots)).toBe(0);
  });
}

function slotsSuite(open: () => Promise<OpenRunStore>): void {
  test('the store of workflow runs treats a run that has lost only its task states as lost, and restores the run completely', async () => {
    const { store, loseSlots } = await open();
    const { run, fence, known } = await fullRun(store);
    await loseSlots(run);
    const asked = { uid: run.uid, planVersion: 1, digest: 'd1', fence };
    expect(await store.begin({ ...asked, mustExist: true })).toEqual({ ok: false, refusal: 'HeadMissing' });
    expect(await store.advance(run, request(fence, 3))).toEqual({ ok: false, refusal: 'HeadMissing' });
    expect(await store.advance(run, request(fence, 0))).toEqual({ ok: false, refusal: 'HeadMissing' });
    expect([await store.read(run), await store.revisions([run])]).toEqual([undefined, [undefined]]);
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 3 });
    expect(await store.read(run)).toEqual(known);
    expect(await store.revisions([run])).toEqual([3]);
  });

  test('a workflow run starts from scratch if its stored task states are lost and the operator does not know that the run had begun', async () => {
    const { store, loseSlots } = await open();
    const { run, fence } = await fullRun(store);
    await loseSlots(run);
    const answer = await store.begin({ uid: run.uid, planVersion: 1, digest: 'd1', fence });
    expect(answer).toMatchObject({ ok: true, isNew: true, run, stored: { head: { rev: 0, round: 0, cancelled: '' } } });
    const { kept, maps, outbox, slots } = (await store.read(run))!;
    expect([kept.size, maps.size, outbox.length, slots.length]).toEqual([0, 0, 0, 0]);
  });

  test('the store of workflow runs does not mistake a run that has not yet sent any task for a run whose data is lost', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    expect(await store.revisions([run])).toEqual([0]);
    expect(await store.advance(run, request(fence, 0, { backlogCounts: [{ queue: 'q', held: 1 }] }))).toMatchObject({
      rev: 1,
    });
    const known = (await store.read(run))!;
    expect(await store.restore(run, { ...known, head: { ...known.head, rev: 2 }, fence })).toEqual({
      ok: true,
      rev: 2,
    });
    expect(await store.advance(run, request(fence, 2, { cancel: 'Cancelled' }))).toMatchObject({ rev: 3 });
  });
}

function fenceSuite(open: () => Promise<OpenRunStore>): void {
  test('after a total data loss, the store of workflow runs refuses the older of two fencing tokens once a write has used the newer one', async () => {
    const { store, wipe } = await open();
    const { run, fence: older, known } = await fullRun(store);
    const newer = await store.takeShard(shard);
    await wipe();
    await store.restore(run, { ...known, fence: newer });
    const refused = { ok: false, refusal: 'StaleFence', fence: newer };
    expect(await store.advance(run, request(older, 3))).toEqual(refused);
    expect(await store.begin({ uid: newUid(), planVersion: 1, digest: '', fence: older })).toEqual(refused);
  });

  test.each(['begin', 'advance'] as const)(
    'the store of workflow runs relearns a lost fencing token from a call to `%s`, and then refuses older tokens',
    async (how) => {
      const { store, wipe } = await open();
      await wipe();
      const first = await store.takeShard(shard);
      const { run } = await beginRun(store, newUid(), how === 'begin' ? first + 5 : first);
      if (how === 'advance') await store.advance(run, request(first + 5, 0));
      expect(await store.advance(run, request(first, 0))).toEqual({
        ok: false,
        refusal: 'StaleFence',
        fence: first + 5,
      });
    },
  );

  test('the store of workflow runs does not keep the fencing token of a call that it refused', async () => {
    const { store } = await open();
    const { run, fence } = await beginRun(store);
    expect(await store.advance(run, request(fence + 5, 7))).toMatchObject({ ok: false, refusal: 'StaleRev' });
    expect(await store.takeShard(shard)).toBe(fence + 1);
  });
}

function readSuite(open: () => Promise<OpenRunStore>): void {
  test('the store of workflow runs returns the revision numbers of several runs in the requested order, and none for lost runs', async () => {
    const { store, lose } = await open();
    const { run: first, fence } = await beginRun(store);
    const keys = [first];
    for (let i = 0; i < 3; i += 1) keys.push((await beginRun(store, newUid(), fence)).run);
    await store.advance(keys[2]!, request(fence, 0));
    await lose(keys[1]!);
    expect(await store.revisions(keys)).toEqual([0, undefined, 1, 0]);
    expect(await store.revisions([])).toEqual([]);
    const many = Array.from({ length: 2_500 }, (_, i) => keys[i % 4]!);
    expect(await store.revisions(many)).toEqual(many.map((_, i) => [0, undefined, 1, 0][i % 4]));
  });

  test('the store of workflow runs returns a consistent snapshot of a run while another client writes', async () => {
    const writer = await open();
    const { run, fence } = await beginRun(writer.store);
    const readers = [writer.store, writer.another];
    let isWriting = true;
    async function write(): Promise<void> {
      for (let rev = 0; rev < 400; rev += 1) {
        await writer.store.advance(
          run,
          request(fence, rev, { records: [succeeded(rev, '1')], publishes: [outbox(rev, 'e')] }),
        );
      }
      isWriting = false;
    }
    async function look(store: RunStore): Promise<void> {
      while (isWriting) {
        const { head, slots, kept, outbox } = (await store.read(run))!;
        expect([slots.length / slotBytes, kept.size, outbox.length]).toEqual([head.rev, head.rev, head.rev]);
      }
    }
    await Promise.all([write(), ...readers.map(look)]);
    expect((await writer.store.read(run))!.head.rev).toBe(400);
  });
}
