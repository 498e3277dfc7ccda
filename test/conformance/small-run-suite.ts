import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { run48Of } from '#core/base/task-id.ts';
import { rememberedMs, type ObjectlessStore, type ObjectlessWrite } from '#io/objectless/objectless-store.ts';
import type { RunStore } from '#io/runs/run-store.ts';
import { changeOf, endOf, messageTo, nextWrite, recordOf, smallRunOf, uidOf, writeSmall } from './small-run-records.ts';

/** A store, and the other parts of its Redis. */
export interface SmallPlace {
  readonly store: ObjectlessStore;
  readonly runs: Pick<RunStore, 'read'>;
  /** Its own queue, and the messages in it as workers would take them. */
  readonly queue: string;
  readonly waiting: () => Promise<readonly string[]>;
}

const roomy = { nowMs: 0, succeeded: 100, failed: 100, bytes: 1e6 };
const adding = (...names: string[]) => ({ adds: names.map((name) => recordOf(name)) });

async function write(store: ObjectlessStore, nowMs: number, ...writes: ObjectlessWrite[]) {
  return store.write({ from: (await store.look()).revision, to: randomUUID(), nowMs, writes });
}

/** What every store does with small runs. */
export function smallRunSuite(open: () => SmallPlace): void {
  writes(open);
  verdicts(open);
  readers(open);
  exits(open);
  bounds(open);
}

function writes(open: () => SmallPlace): void {
  test('a record is read as it was changed, and its messages wait in their order', async () => {
    const { store, queue, waiting } = open();
    const hiding = recordOf('a', { apart: 'hidden' });
    await writeSmall(store, { adds: [recordOf('z')] });
    expect(await writeSmall(store, { nowMs: 2, adds: [hiding] })).toEqual({ is: 'Written', adds: ['Added'] });
    const changes = [
      changeOf('a', 1, messageTo(queue, '1'), messageTo(queue, '2')),
      changeOf('z', 1, messageTo(queue, '3')),
    ];
    await writeSmall(store, {
      changes,
      ledger: [
        ['x', 4],
        ['y', 1],
      ],
    });
    await writeSmall(store, { ledger: [['y', 0]] });
    expect(await store.readSmall(['a', 'none'])).toEqual([{ ...hiding, state: changes[0]?.state }, undefined]);
    expect(await store.listSmall()).toEqual({ names: ['z', 'a'], ledger: new Map([['x', 4]]) });
    expect([await waiting(), await store.apart(hiding.uid)]).toEqual([['1', '2', '3'], 'hidden']);
  });

  test('a write that is repeated has the same answer, and sends nothing', async () => {
    const { store, queue, waiting } = open();
    await writeSmall(store, adding('a', 'b'));
    const adds = [
      recordOf('c'),
      recordOf('a', { uid: uidOf('other') }),
      recordOf('d', { uid: `${uidOf('a').slice(0, -1)}x` }),
    ];
    const made = await nextWrite(store, {
      adds,
      changes: [changeOf('a', 1, messageTo(queue, '1'))],
      ends: [endOf('b')],
    });
    const answer = { is: 'Written', adds: ['Added', 'Taken', 'Crowded'] };
    expect([await store.writeSmall(made), await store.writeSmall(made)]).toEqual([answer, answer]);
    expect([await waiting(), await store.counts()]).toEqual([['1'], { Live: 2, Succeeded: 1, Failed: 0 }]);
  });

  test('a repeated write does not call a run added that has gone since', async () => {
    const { store } = open();
    const made = await nextWrite(store, adding('a'));
    await store.writeSmall(made);
    await write(store, 2, { is: 'Remove', name: 'a' });
    expect(await store.writeSmall(made)).toEqual({ is: 'Written', adds: ['Crowded'] });
  });

  test('nothing is written after another leader has taken over, or for a run that is no small one', async () => {
    const { store, queue, waiting } = open();
    await writeSmall(store, adding('a'));
    const all = { ...adding('b'), changes: [changeOf('a', 1, messageTo(queue, '1'))], ledger: [['x', 1] as const] };
    const late = await nextWrite(store, all);
    await writeSmall(store, { from: undefined, to: 'other' });
    expect(await store.writeSmall(late)).toEqual({ is: 'Outdated' });
    expect(await writeSmall(store, { ...all, ends: [endOf('none')] })).toEqual({ is: 'Outdated' });
    expect(await writeSmall(store, { ...all, changes: [changeOf('none', 1)] })).toEqual({ is: 'Outdated' });
    expect(await store.look()).toMatchObject({ revision: '', smallRevision: 'other' });
    expect([await store.listSmall(), await waiting()]).toEqual([{ names: ['a'], ledger: new Map() }, []]);
    expect(await store.readSmall(['a'])).toEqual([recordOf('a')]);
  });
}

function verdicts(open: () => SmallPlace): void {
  test('small and usual runs refuse the names of each other, for a day after the end', async () => {
    const { store } = open();
    await write(store, 1, { is: 'Add', run: smallRunOf('usual') });
    expect(await writeSmall(store, adding('usual', 'live', 'ended'))).toMatchObject({
      adds: ['Taken', 'Added', 'Added'],
    });
    await writeSmall(store, { ends: [endOf('ended')] });
    await store.trim({ ...roomy, succeeded: 0 });
    const again = ['live', 'ended'].map((name) => ({ is: 'Add', run: smallRunOf(name) }) as const);
    expect(await write(store, 2, ...again)).toEqual({ refused: [0, 1] });
    const copy = { adds: [recordOf('ended', { uid: uidOf('copy') })] };
    expect(await writeSmall(store, copy)).toMatchObject({ adds: ['Taken'] });
    await writeSmall(store, { nowMs: rememberedMs + 2, ...adding('later') });
    expect(await writeSmall(store, { nowMs: rememberedMs + 3, ...copy })).toMatchObject({ adds: ['Added'] });
  });

  test('a run that is written back replaces only the state, and not that of a run which has ended', async () => {
    const { store } = open();
    await writeSmall(store, adding('a', 'b', 'c'));
    await writeSmall(store, { ends: [endOf('c')] });
    const { state } = changeOf('a', 3);
    const adds = [recordOf('a', { state, spec: '{}' }), recordOf('c')];
    expect(await writeSmall(store, { nowMs: 2, adds })).toMatchObject({ adds: ['Added', 'Taken'] });
    expect(await store.readSmall(['a', 'c'])).toEqual([recordOf('a', { state }), undefined]);
    expect((await store.listSmall()).names).toEqual(['a', 'b']);
  });
}

function readers(open: () => SmallPlace): void {
  test('small runs are listed, counted, read and asked among the live ones, and not loaded', async () => {
    const { store } = open();
    await writeSmall(store, adding('a', 'c'));
    await write(store, 1, { is: 'Add', run: smallRunOf('b') });
    await writeSmall(store, { nowMs: 2, ...adding('d') });
    const names = async (page: Parameters<ObjectlessStore['list']>[1]) =>
      (await store.list('Live', page)).map(({ run }) => run.metadata.name);
    expect(await names({ most: 2 })).toEqual(['d', 'c']);
    expect(await names({ after: { atMs: 1, name: 'c' }, most: 5 })).toEqual(['b', 'a']);
    expect(await names({ most: 1, skipsSmall: true })).toEqual(['b']);
    expect(await store.counts()).toEqual({ Live: 4, Succeeded: 0, Failed: 0 });
    expect((await store.uids()).toSorted()).toEqual(['a', 'b', 'c', 'd'].map(uidOf).toSorted());
    expect(await store.read('a')).toMatchObject({ objectless: { isSmall: true }, status: { total: 1, done: 0 } });
    expect((await store.list('Live', { most: 1 }))[0]?.run.spec).toEqual({});
    expect([(await store.load()).runs, await store.readSmall(['b'])]).toEqual([[smallRunOf('b')], [undefined]]);
    expect(await store.ask('a', 'Cancel')).toBe(true);
  });
}

function exits(open: () => SmallPlace): void {
  test('a run that has succeeded is stored like any other, with its slots in the run store', async () => {
    const { store, runs } = open();
    const [end, uid] = [endOf('a'), uidOf('a')];
    await writeSmall(store, adding('a'));
    await writeSmall(store, { nowMs: 7, ends: [end] });
    expect([await store.read('a'), (await store.listSmall()).names]).toEqual([end.run, []]);
    expect(await store.list('Succeeded', { most: 5 })).toEqual([{ atMs: 7, run: { ...end.run, spec: {} } }]);
    const stored = await runs.read({ uid, run48: run48Of(uid) });
    expect(stored?.head).toMatchObject({ uid, rev: 2, round: 0, begunAtMs: end.state.begunAtMs, cancelled: '' });
    expect([...(stored?.slots ?? [])]).toEqual([...end.state.slots]);
  });

  test('the engine takes a run over only in the state that it knows, and for good', async () => {
    const { store } = open();
    const [run, { state }] = [{ ...smallRunOf('a'), status: { state: 'Running' } }, changeOf('a', 1)];
    await writeSmall(store, adding('a'));
    expect(await write(store, 2, { is: 'TakeOver', run, state })).toEqual({ refused: [0] });
    await writeSmall(store, { changes: [changeOf('a', 1)] });
    const taking = { is: 'TakeOver', run, state } as const;
    expect(await write(store, 3, taking, taking)).toEqual({ refused: [1] });
    expect([(await store.load()).runs, (await store.listSmall()).names]).toEqual([[run], []]);
    expect(await store.counts()).toMatchObject({ Live: 1 });
    expect(await writeSmall(store, { changes: [changeOf('a', 2)] })).toEqual({ is: 'Outdated' });
    expect(await writeSmall(store, adding('a'))).toMatchObject({ adds: ['Taken'] });
  });

  test('ended runs are owed their Workflows, the oldest first, until they are live again or gone', async () => {
    const { store } = open();
    const usual = { ...smallRunOf('usual', { isOwed: true }), status: { state: 'Failed' } };
    await writeSmall(store, adding('x', 'y', 'z', 'paid'));
    await writeSmall(store, { nowMs: 2, ends: [endOf('z', { isOwed: true, expiresAtMs: 9 }), endOf('paid')] });
    await write(store, 3, { is: 'Add', run: usual }, { is: 'End', run: usual, expiresAtMs: 1e6 });
    await writeSmall(store, { nowMs: 4, ends: ['x', 'y'].map((name) => endOf(name, { isOwed: true })) });
    expect((await store.look()).owed).toEqual(['z', 'usual', 'x', 'y']);
    await write(store, 5, { is: 'Restore', run: usual }, { is: 'Remove', name: 'x' });
    await store.trim({ ...roomy, nowMs: 9 });
    expect((await store.look()).owed).toEqual(['y']);
  });
}

function bounds(open: () => SmallPlace): void {
  test('live small runs count among the bytes and are never dropped, and ended ones expire', async () => {
    const { store } = open();
    const large = recordOf('large', { apart: 'x'.repeat(5_000) });
    await writeSmall(store, { adds: [large, recordOf('a'), recordOf('b'), recordOf('c')] });
    await writeSmall(store, { ends: [endOf('a'), endOf('b', { expiresAtMs: 5 })] });
    expect(await store.trim({ ...roomy, nowMs: 5 })).toBe(1);
    expect(await store.trim({ ...roomy, nowMs: 5, bytes: 4_000 })).toBe(1);
    expect((await store.listSmall()).names).toEqual(['c', 'large']);
    await writeSmall(store, { nowMs: 2, ends: [endOf('large')] });
    await writeSmall(store, { nowMs: 3, ends: [endOf('c')] });
    await store.trim({ ...roomy, bytes: 4_000 });
    expect(await store.uids()).toEqual([uidOf('c')]);
  });
}
