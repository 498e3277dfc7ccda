import { describe, expect, test } from 'vitest';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { systemClock } from '#io/system-clock.ts';
import type { WorkerPorts } from '#worker/runtime/worker-ports.ts';
import { VirtualClock } from '#cli/testing/virtual-clock.ts';
import { task, type TaskOptions } from '#worker/tasks/task-api.ts';
import { settle } from '../../support/fixtures/manual-clock.ts';
import { headersOf, json, nothing, open, range } from './batching-worker.ts';

describe('a TypeScript worker with a task that has `batchSize`', () => {
  test('gives a free slot the calls that wait, up to that size, and each call its own result', async () => {
    const { send, ends, runs, worker } = open({ batchSize: 4 }, (items) => items.map((item) => item * 2));
    await send(range(9));
    expect(await ends(range(9))).toEqual(range(9).map((item) => item * 2));
    expect(runs).toEqual([[0, 1, 2, 3], [4, 5, 6, 7], [8]]);
    await expect.poll(() => worker.runs.tally.work.read(Date.now())).toMatchObject({ ended: 9, running: 0 });
  });

  test('fills a batch that is larger than one claim', async () => {
    const { send, ends, runs } = open({ batchSize: 600 });
    await send(range(601));
    await ends(range(601));
    expect(runs.map(({ length }) => length)).toEqual([600, 1]);
  });

  test('holds no more calls than its slots can run, so that other pods get the rest', async () => {
    const gate = Promise.withResolvers<undefined>();
    const { send, ends, runs, worker, broker } = open({ batchSize: 4 }, (items) => gate.promise.then(() => items));
    await send(range(10));
    worker.start();
    await expect.poll(() => runs.length).toBe(1);
    expect(broker.count('q')).toBe(6);
    gate.resolve(undefined);
    expect(await ends(range(10))).toEqual(range(10));
  });

  test('returns the calls that share no batch to their queue, so that idle pods get them', async () => {
    const gate = Promise.withResolvers<undefined>();
    const { send, ends, runs, worker, broker } = open({ batchSize: 64 }, (items) => gate.promise.then(() => items), {
      after: () => nothing,
    });
    await send(range(40), (item) => headersOf({ tenant: item }));
    worker.start();
    await expect.poll(() => [runs.length, broker.count('q')]).toEqual([1, 39]);
    gate.resolve(undefined);
    await ends(range(40));
    expect(runs).toEqual(range(40).map((item) => [item]));
  });

  test('keeps further batches while they are quick, and returns them when none has started for a second', async () => {
    const clock = new VirtualClock(Date.now());
    const gate = Promise.withResolvers<undefined>();
    const { send, ends, runs, worker, broker } = open(
      { batchSize: 64 },
      (items) => (items[0] === 0 ? items : gate.promise.then(() => items)),
      { nowMs: clock.nowMs, after: clock.after },
    );
    await send(range(5), (item) => headersOf({ tenant: item }));
    worker.start();
    await expect.poll(() => [runs.length, worker.batches.calls.length]).toEqual([2, 3]);
    clock.moveTo(clock.nowMs() + 1_000);
    await expect.poll(() => broker.count('q')).toBe(3);
    gate.resolve(undefined);
    expect(await ends(range(5))).toEqual(range(5));
  });

  test('starts a batch before a plain task that was sent later', async () => {
    const order: unknown[] = [];
    const { send, ends, read } = open({ batchSize: 4 }, async (items) => (order.push(await read([2])), items));
    await send([0]);
    await ends([0]);
    await send([1, 2], (item) => (item === 2 ? { task: 'plain' } : {}));
    await ends([1, 2]);
    expect(order).toEqual([[undefined], [undefined]]);
  });

  test('runs plain tasks of the same queue too, and reports a batch size only while it gets batched calls', async () => {
    const { send, ends, sizes } = open({ batchSize: 4 });
    await send(range(20), (item) => (item % 3 === 0 ? { task: 'plain' } : {}));
    expect(await ends(range(20))).toEqual(range(20));
    await send([20]);
    await ends([20]);
    expect(sizes.at(-1)).toEqual({ model: 4 });
    await send([21], () => ({ task: 'plain' }));
    await ends([21]);
    expect(sizes.at(-1)).toBeUndefined();
  });

  test.each<{
    why: string;
    isShared: boolean;
    of: (item: number) => Partial<TaskMessageDraft>;
    batchAcross?: string[];
  }>([
    { why: 'equal further arguments', isShared: true, of: (item) => ({ argsText: json([item, 'm']) }) },
    {
      why: 'items that are passed by name',
      isShared: true,
      of: (items) => ({ argsText: json([]), kwargsText: json({ items }) }),
    },
    {
      why: 'different traces',
      isShared: true,
      of: (item) => headersOf({ traceparent: item, baggage: `sentry-x=${item}` }),
    },
    {
      why: 'tenants in `batchAcross`',
      isShared: true,
      batchAcross: ['x_tenant'],
      of: (item) => headersOf({ 'X-Tenant': item }),
    },
    { why: 'different tenants', isShared: false, of: (item) => headersOf({ 'X-Tenant': item }) },
    { why: 'different stamps', isShared: false, of: (tenant) => ({ stamps: json({ tenant }) }) },
    {
      why: 'stamps in `batchAcross`',
      isShared: true,
      batchAcross: ['tenant'],
      of: (tenant) => ({ stamps: json({ tenant }) }),
    },
    { why: 'different further arguments', isShared: false, of: (item) => ({ argsText: json([item, item]) }) },
    { why: 'different named arguments', isShared: false, of: (item) => ({ kwargsText: json({ _unit: item }) }) },
    { why: 'different time limits', isShared: false, of: (item) => ({ timelimit: [60 + item, null] }) },
    { why: 'different numbers of retries', isShared: false, of: (retries) => ({ retries }) },
    { why: '`onLost: Fail`', isShared: false, of: () => headersOf({ arpeggio_on_lost: 'Fail' }) },
  ])('joins only calls that may share a batch: $why', async ({ isShared, of, batchAcross }) => {
    const { send, ends, runs } = open({ batchSize: 4, batchAcross });
    await send([0, 1], of);
    expect(await ends([0, 1])).toEqual([0, 1]);
    expect(runs).toEqual(isShared ? [[0, 1]] : [[0], [1]]);
  });
});

describe('while a full and quick batch of single calls runs, a worker with one slot', () => {
  /** The second batch runs until the test ends it. */
  async function openAtSecondBatch(count: number, { isUnlimited = true, inline = false, later = {} } = {}) {
    const gate = Promise.withResolvers<undefined>();
    const body = (items: number[]) => (items[0] === 4 ? gate.promise.then(() => items) : items);
    const opened = open({ batchSize: 4, inline }, body, { after: () => nothing });
    Object.assign(opened.consumer, { isUnlimited });
    await opened.send(range(count), (item) => (item < 8 ? {} : headersOf(later)));
    opened.worker.start();
    await expect.poll(() => opened.runs.length).toBe(2);
    return { ...opened, endBatch: () => gate.resolve(undefined) };
  }

  test.each([
    { what: 'claims the next batch, and no more', count: 16, left: 4 },
    { what: 'leaves a part of a batch in its queue, where it can grow', count: 11, left: 3 },
    { what: 'claims nothing from a queue with limits', count: 16, left: 8, isUnlimited: false },
    { what: 'claims nothing for an inline task', count: 16, left: 8, inline: true },
    { what: 'holds no step that its death would escalate', count: 16, left: 8, later: { arpeggio_most_deaths: 1 } },
  ])('$what', async ({ count, left, ...options }) => {
    const { broker, endBatch, ends } = await openAtSecondBatch(count, options);
    await settle();
    expect(broker.count('q')).toBe(left);
    endBatch();
    expect(await ends(range(count))).toEqual(range(count));
  });

  test('holds only one batch of a map', async () => {
    const { broker, endBatch } = await openAtSecondBatch(16, { later: { arpeggio_batch: 'model' } });
    await settle();
    endBatch();
    expect(broker.count('q')).toBe(7);
  });

  test('stores the results of one earlier batch, and drains only when they are stored', async () => {
    const { consumer, worker, runs, read, endBatch } = await openAtSecondBatch(16);
    await expect.poll(() => read([3])).toEqual([3]);
    const stored = Promise.withResolvers<undefined>();
    const store = consumer.settle.bind(consumer);
    consumer.settle = (batch) => stored.promise.then(() => store(batch));
    endBatch();
    await settle();
    expect([runs.length, await read([4])]).toEqual([3, [undefined]]);
    const drained = worker.drain(60_000).then(() => read(range(12)));
    await settle();
    stored.resolve(undefined);
    expect(await drained).toEqual(range(12));
  });
});

describe('with `batchWait`, a call that waits for its batch', () => {
  test('starts when the batch is full', async () => {
    const { send, ends, runs, worker } = open({ batchSize: 2, batchWait: 3_600 });
    await send([0]);
    worker.start();
    await expect.poll(() => worker.batches.isEmpty).toBe(false);
    await send([1]);
    await ends([0, 1]);
    expect(runs).toEqual([[0, 1]]);
  });

  test('starts after that time, unless it has expired meanwhile', async () => {
    const { send, ends, runs } = open({ batchSize: 8, batchWait: 0.3 });
    await send([0, 1, 2], (item) => (item === 1 ? { expires: new Date(Date.now() + 200).toISOString() } : {}));
    expect(await ends([0, 1, 2])).toEqual([0, 'REVOKED', 2]);
    expect(runs).toEqual([[0, 2]]);
  });

  test('can be revoked, and returns to its queue when the worker stops', async () => {
    const { send, ends, runs, worker, broker } = open({ batchSize: 8, batchWait: 3_600 });
    await send([0, 1, 2]);
    worker.start();
    await expect.poll(() => broker.count('q')).toBe(0);
    expect(worker.batches.calls.map(({ message }) => message.id)).toEqual(['0', '1', '2']);
    worker.revoke(['1'], { terminate: false });
    expect(await ends([1])).toEqual(['REVOKED']);
    expect(await worker.drain(60_000)).toBe(true);
    expect([broker.count('q'), runs]).toEqual([2, []]);
  });

  test('does not wait again after it was returned to its queue for lack of a slot', async () => {
    const waits: (() => void)[] = [];
    const after: WorkerPorts['after'] = (ms, call) =>
      ms === 3_600_000 ? (waits.push(call), nothing) : systemClock.after(ms, call);
    const { send, ends, worker } = open({ batchSize: 64, batchWait: 3_600 }, undefined, { after });
    await send(range(3), (item) => headersOf({ tenant: item }));
    worker.start();
    await expect.poll(() => waits.length).toBe(3);
    for (const endWait of waits) endWait();
    expect(await ends(range(3))).toEqual(range(3));
  });

  test('does not keep calls with other arguments from starting', async () => {
    const { send, ends } = open({ batchSize: 2, batchWait: 3_600 });
    await send(range(4), (item) => ({ argsText: json([item, item]) }));
    expect(await ends(range(3))).toEqual(range(3));
  });
});

test.each([
  [{ batchSize: 0 }, 'batchSize is 0; give a whole number from 1 to 10000'],
  [{ batchWait: 1 }, 'batchWait and batchAcross need batchSize'],
  [{ batchSize: 2, batchAcross: 'tenant' }, 'give a list of names'],
])('a task with the options %j is refused', (options, message) => {
  expect(() => task(options as TaskOptions, nothing)).toThrow(message);
});
