// What every store of the records of worker-driven runs has to do.
import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { run48Of } from '#core/base/task-id.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { encodedIdOf } from '#core/runs/worker-driven/run-record.ts';
import type { StepOutcome } from '#core/runs/worker-driven/step-claim.ts';
import type { CanvasRunStore, CanvasRunWrite } from '#io/canvas-runs/canvas-run-store.ts';
import type { MemoryChordCounter } from '#io/results/memory/memory-chord-counter.ts';
import { HEADS_BATCH_SIZE } from '#io/worker-driven-runs/record-store.ts';
import type {
  AddVerdict,
  NewRecord,
  PollRequest,
  StepClaims,
  StoredRule,
} from '#io/worker-driven-runs/record-store.ts';

export interface RecordPlace {
  readonly store: CanvasRunStore;
  readonly claims: StepClaims;
  readonly chords: Pick<MemoryChordCounter, 'report'>;
  /** As a client that follows the rule of the TaskQueue `canvases`. */
  readonly addAsClient: (record: NewRecord) => Promise<AddVerdict>;
  readonly setResult: (id: string, text: string) => Promise<unknown>;
  readonly hasResult: (id: string) => Promise<boolean>;
  /** Makes the store full or not. Absent if it cannot be. */
  readonly setFull?: (isFull: boolean) => Promise<unknown>;
  /** Gives the engine a state for the run. */
  readonly beginRun: (uid: string) => Promise<unknown>;
}

const uidOf = (name: string): string =>
  `${Buffer.from(name).toString('hex').padStart(8, '0')}-0000-8a7e-8000-000000000000`;
const resultOf = (status: string): string => `{"status": "${status}", "result": null}`;
const steps = [
  { step: 1, queue: 'q', needs: [] },
  { step: 2, queue: 'q', needs: [1] },
];

function recordOf(name: string, more: Partial<NewRecord> = {}, uid = uidOf(name)): NewRecord {
  return { name, meta: { uid, id: `id-${name}`, taskQueue: 'canvases', steps }, message: 'two\nlines', ...more };
}

function runOf(name: string, uid = uidOf(name)): StoredCanvasRun {
  const metadata = { name, namespace: 'shop', uid, resourceVersion: '', generation: 1, creationTimestamp: '' };
  return { apiVersion, kind: 'Workflow', metadata, spec: {}, objectless: { connection: 'main', notes: [] } };
}

export function recordSuite(open: () => RecordPlace): void {
  async function withRecords(...added: NewRecord[]) {
    const place = open();
    const { store, claims } = place;
    const { records } = store;
    for (const record of added) expect(await records.add(record)).toBe('Added');
    const poll = (more: Partial<PollRequest> = {}) =>
      records.poll({ hints: [], scan: { offset: 0, count: 0 }, taskQueues: [], ...more });
    return {
      ...place,
      records,
      poll,
      polled: async (more?: Partial<PollRequest>) => (await poll(more)).records.map(({ name }) => name).sort(),
      claim: (name: string, step: number, outcome: StepOutcome = 'Succeeded', isChordMember = false) =>
        claims.claim({ uid: uidOf(name), stepId: encodedIdOf(uidOf(name), step), outcome, isChordMember }),
      write: async (...writes: CanvasRunWrite[]) =>
        store.write({ from: (await store.poll()).revision, to: randomUUID(), nowMs: Date.now(), writes }),
      finish: (name: string, { maxFinished = 10, surplusIds = [] as string[] } = {}) =>
        records.finish([{ name, ttlMs: 3_600_000, surplusIds }], maxFinished),
    };
  }

  test('the record of a canvas that runs without the operator can be looked up by its name or its short id', async () => {
    const { store, records } = await withRecords(recordOf('a'), recordOf('b'));
    const [whole] = await records.read(['a'], 'WithMessage');
    expect(whole).toEqual({
      ...recordOf('a').meta,
      name: 'a',
      message: 'two\nlines',
      sentAtMs: expect.closeTo(Date.now(), -6) as number,
      owner: 'Workers',
      isOwed: false,
      isCancelled: false,
      claims: new Map(),
    });
    expect(await records.read([run48Of(uidOf('a')), 'c'])).toEqual([{ ...whole, message: '' }, undefined]);
    const [newest] = await records.list('Live', { limit: 1 });
    expect([newest, ...(await records.list('Live', { after: newest, limit: 5 }))]).toMatchObject([
      { name: 'b' },
      { name: 'a' },
    ]);
    expect(await store.poll()).toMatchObject({ hasRecords: true, hasReleased: false });
    for (const name of ['a', 'b']) await records.remove(name);
    expect([await records.sizes(), (await store.poll()).hasRecords]).toEqual([{ Live: 0, Succeeded: 0 }, false]);
  });

  test('no two records of canvases share a name or a short (48-bit) id, and adding the same record again changes nothing', async () => {
    const { records, write, claim, poll } = await withRecords(recordOf('a'));
    await claim('a', 1);
    expect(await write({ is: 'Add', run: runOf('a') }, { is: 'Add', run: runOf('b') })).toEqual({ refused: [0] });
    const adds = [recordOf('a'), recordOf('a', {}, uidOf('x')), recordOf('b'), recordOf('c', {}, uidOf('a'))];
    expect(await Promise.all(adds.map((each) => records.add(each)))).toEqual(['Added', 'Taken', 'Taken', 'Refused']);
    expect((await poll()).counts).toEqual({ live: 1, total: 2, done: 1 });
  });

  test("a client may start a canvas without the operator only while the canvas's TaskQueue allows that, and only under an unused name", async () => {
    const { records, addAsClient, write } = await withRecords();
    const queue = { name: 'canvases', queueName: 'arpeggio' };
    expect(await addAsClient(recordOf('a'))).toBe('Refused');
    await records.setRule(queue, { rule: {}, routes: {} } as StoredRule);
    expect(await addAsClient(recordOf('a'))).toBe('Added');
    await write({ is: 'Adopt', run: runOf('a') });
    expect(await addAsClient(recordOf('a', {}, uidOf('x')))).toBe('Taken');
    await records.setRule(queue, undefined);
    expect(await addAsClient(recordOf('b'))).toBe('Refused');
  });

  test('a client of a TaskQueue without `workflowAfter` may start a canvas itself only while earlier canvases use up the quota of Workflows, and its run is promised one', async () => {
    const { records, addAsClient, poll } = await withRecords();
    const queue = { name: 'canvases', queueName: 'arpeggio' };
    await records.setRule(queue, { rule: {}, routes: {} } as StoredRule);
    await records.setRule(queue, { rule: { onlyOverQuota: true }, routes: {} } as StoredRule);
    expect(await addAsClient(recordOf('b'))).toBe('Refused');
    await records.add(recordOf('a', { isOwed: true }));
    expect(await addAsClient(recordOf('b'))).toBe('Added');
    for (const name of ['a', 'b']) await records.remove(name);
    expect(await addAsClient(recordOf('d'))).toBe('Refused');
    await records.setOverQuota('canvases', 3_600_000);
    expect(await addAsClient(recordOf('d'))).toBe('Added');
    expect((await poll({ taskQueues: ['canvases'] })).promised.get('canvases')).toEqual(['d']);
    await records.setRule(queue, undefined);
    expect(await addAsClient(recordOf('c'))).toBe('Refused');
  });

  test('starting a canvas that reuses task ids deletes the old final results under those ids, but not a PROGRESS state', async () => {
    const { records, chords, setResult, hasResult } = await withRecords();
    const reusedIds = ['SUCCESS', 'FAILURE', 'REVOKED', 'PROGRESS'];
    for (const id of reusedIds) await setResult(id, resultOf(id));
    await records.add(recordOf('a', { reusedIds, chords: new Map([['group', { reports: 1 }]]) }));
    expect(await Promise.all(reusedIds.map(hasResult))).toEqual([false, false, false, true]);
    expect(await chords.report({ groupId: 'group', taskId: 't', index: 0, entry: '[]' })).toBeDefined();
  });

  test("a worker that reruns a canvas step does not send the next step again if a result is already stored, except in a chord's header", async () => {
    const { claim, setResult, poll } = await withRecords(recordOf('a'));
    expect([await claim('a', 1), await claim('a', 1)]).toEqual(['Granted', 'Granted']);
    await setResult(encodedIdOf(uidOf('a'), 1), resultOf('SUCCESS'));
    const verdicts = [await claim('a', 1), await claim('a', 1, 'Failed'), await claim('a', 1, 'Succeeded', true)];
    expect(verdicts).toEqual(['Duplicate', 'Duplicate', 'Granted']);
    expect(await poll()).toMatchObject({ records: [], counts: { done: 1 } });
  });

  test('a canvas that workers run without the operator is reported to the operator once, when it ends, fails or has conflicting step outcomes', async () => {
    const { claim, polled, records } = await withRecords(...['a', 'b', 'c', 'd'].map((name) => recordOf(name)));
    for (const name of ['a', 'c', 'd']) await claim(name, 1);
    expect([await claim('a', 2), await claim('b', 1, 'Failed')]).toEqual(['Granted', 'Granted']);
    expect([await claim('c', 1, 'Failed'), await claim('c', 2)]).toEqual(['TakenOver', 'TakenOver']);
    expect([await polled(), await polled()]).toEqual([['a', 'b', 'c'], []]);
    expect(await polled({ hints: ['a', run48Of(uidOf('b'))], scan: { offset: 3, count: 5 } })).toEqual(['a', 'b', 'd']);
    expect((await records.read(['b']))[0]?.claims.get(1)?.outcome).toBe('Failed');
  });

  test('once the operator takes over a canvas that workers were running on their own, workers may send no more of its steps', async () => {
    const { claim, records, finish } = await withRecords(recordOf('a'));
    await claim('a', 1);
    const frozen = await records.freeze('a', 'first');
    expect([frozen?.pin, frozen?.record.owner, frozen?.record.claims.size]).toEqual(['first', 'Operator', 1]);
    expect([await claim('a', 1), await claim('a', 2)]).toEqual(['TakenOver', 'TakenOver']);
    expect([await records.freeze('a', 'second'), await records.freeze('b', '')]).toEqual([frozen, undefined]);
    expect(await finish('a')).toEqual([]);
  });

  test('after the operator takes over a canvas from the workers, a worker may still send the errbacks of a step that had already failed', async () => {
    const { claim, records, setResult } = await withRecords(recordOf('a'));
    await claim('a', 1, 'Failed');
    await records.freeze('a', '');
    const verdicts = [await claim('a', 1, 'Failed'), await claim('a', 1), await claim('a', 2, 'Failed')];
    await setResult(encodedIdOf(uidOf('a'), 1), resultOf('FAILURE'));
    expect([...verdicts, await claim('a', 1, 'Failed')]).toEqual(['Granted', 'TakenOver', 'TakenOver', 'TakenOver']);
  });

  test('after the operator has taken over a canvas from the workers, no worker may send a next step, even once the run is deleted', async () => {
    const { claim, store, records, write, beginRun } = await withRecords(recordOf('a'));
    const adopt = { is: 'Adopt', run: runOf('a'), offloadedCanvas: 'hidden' } as const;
    expect(await write({ is: 'Adopt', run: runOf('a', uidOf('x')) }, adopt, adopt)).toEqual({ refused: [0, 2] });
    expect([await records.read(['a']), await store.uids()]).toEqual([[undefined], [uidOf('a')]]);
    expect(await store.readOffloadedCanvas(uidOf('a'))).toBe('hidden');
    await write({ is: 'Remove', name: 'a' });
    await beginRun(uidOf('b'));
    const verdicts = [await claim('a', 1), await claim('b', 1), await claim('c', 1)];
    expect(verdicts).toEqual(['TakenOver', 'TakenOver', 'Unrecorded']);
  });

  test('cancelling a running canvas immediately stops workers from sending its next steps, while cancelling a finished canvas has no effect', async () => {
    const { claim, store, records, finish } = await withRecords(recordOf('a'), recordOf('b'));
    await finish('b');
    const asked = [await records.request('b', 'Cancel'), await records.request('b', 'Workflow')];
    asked.push(await records.request('a', 'Cancel'), await records.request('c', 'Cancel'));
    expect(asked).toEqual([true, true, true, false]);
    expect((await store.poll()).requests).toEqual([
      { name: 'b', request: 'Workflow' },
      { name: 'a', request: 'Cancel' },
    ]);
    expect([await claim('a', 1), await claim('b', 1)]).toEqual(['TakenOver', 'Duplicate']);
    expect((await records.read(['a', 'b'])).map((each) => each?.isCancelled)).toEqual([true, false]);
  });

  test('a canvas that ran without the operator is recorded as finished only once, and the oldest finished canvas is dropped beyond a limit', async () => {
    const place = await withRecords(recordOf('a', { isOwed: true }), recordOf('b'), recordOf('c', { isOwed: true }));
    const { store, records, finish, poll } = place;
    await place.setResult('surplus', resultOf('SUCCESS'));
    expect([await finish('a', { surplusIds: ['surplus'] }), await finish('a')]).toEqual([['a'], []]);
    expect([await place.hasResult('surplus'), (await store.poll()).promised]).toEqual([false, ['a']]);
    const { promised: owed, records: read } = await poll({ taskQueues: ['canvases', 'other'], hints: ['a'] });
    expect([[...owed.values()], read]).toEqual([[['c'], []], []]);
    await finish('b', { maxFinished: 1 });
    expect([await records.sizes(), (await store.poll()).promised]).toEqual([{ Live: 1, Succeeded: 1 }, []]);
    expect(await records.add(recordOf('a'))).toBe('Taken');
  });

  test('when Redis is full, the record of a finished canvas is dropped at once, unless a Workflow object must still be created from it', async () => {
    const { records, finish, claim, setFull } = await withRecords(recordOf('a', { isOwed: true }), recordOf('b'));
    await setFull?.(true);
    await Promise.all([finish('a'), finish('b')]).finally(() => setFull?.(false));
    const kept = (await records.read(['a', 'b'])).flatMap((each) => each?.name ?? []);
    expect([kept, await claim('b', 1)]).toEqual([setFull === undefined ? ['a', 'b'] : ['a'], 'Duplicate']);
  });

  test('listing the canvases that wait to start returns the earliest ones of every queue, however many wait in another queue', async () => {
    const waiting = (name: string, queue: string, dueAtMs: number) =>
      recordOf(name, { backlog: { name, queue, dueAtMs } });
    const many = Array.from({ length: HEADS_BATCH_SIZE + 1 }, (_, at) => waiting(`n${at}`, 'long', 100 - at));
    const { records, poll, write } = await withRecords(...many, waiting('a', 'short', 2), recordOf('b'));
    for (const dueAtMs of [1, 3]) await records.defer({ name: 'b', queue: 'short', dueAtMs });
    const names = async () => (await poll()).backlog.map(({ name }) => name);
    const long = many.map(({ name }) => name).toReversed();
    expect(await names()).toEqual([...long.slice(0, -1), 'b', 'a']);
    await write({ is: 'Adopt', run: runOf('b') }, { is: 'Adopt', run: runOf(long[0]!) });
    expect(await names()).toEqual([...long.slice(1), 'a']);
  });
}
