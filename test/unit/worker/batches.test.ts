import { describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { systemClock } from '#io/system-clock.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import { TaskWorker } from '#worker/runtime/worker.ts';
import type { WorkerPorts } from '#worker/runtime/worker-ports.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { current, Ignore, task, type TaskOptions } from '#worker/tasks/task-api.ts';

const nothing = (): undefined => undefined;
const range = (length: number): number[] => Array.from({ length }, (_, at) => at);
const json = (value: unknown): JsonText => JSON.stringify(value) as JsonText;
const headersOf = (headers: object) => ({
  headers: new Map(Object.entries(headers).map(([name, value]) => [name, json(value)])),
});
const aborted = (): Promise<never> =>
  new Promise((_resolve, reject) => {
    const { signal } = current();
    signal.addEventListener('abort', () => reject(signal.reason as Error));
  });

/** A worker with one slot. The task `model` runs `body`, and the id of each call is its item. */
function open(
  options: TaskOptions,
  body: (items: number[]) => unknown = (items) => items,
  more: Partial<WorkerPorts> = {},
) {
  const broker = new MemoryBroker();
  const results = new MemoryResultStore();
  const runs: number[][] = [];
  const sizes: unknown[] = [];
  const model = task(options, (items: number[], _unit?: unknown) => {
    runs.push([...items]);
    return body(items);
  });
  const registry = registryOf([{ name: 'tasks', exports: { model, plain: (item: number) => item } }]);
  const inline = new InlineRunner(registry);
  const worker = new TaskWorker(
    {
      consumer: new MemoryConsumer({ broker, results, queues: ['q'], podUid: 'pod' }),
      results,
      threads: inline,
      inline,
      log: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      chords: {} as WorkerPorts['chords'],
      lease: { claimed: nothing, released: nothing, reportBatchSizes: (each) => void sizes.push(each) },
      tasks: new Map([...registry].map(([name, { info }]) => [name, info])),
      newId: () => crypto.randomUUID(),
      ...systemClock,
      ...more,
    },
    { queues: ['q'], concurrency: 1, hostname: 'w@h', trackStarted: false },
  );
  onTestFinished(async () => {
    await worker.drain(0);
  });
  const send = (items: readonly number[], draftOf: (item: number) => Partial<TaskMessageDraft> = () => ({})) =>
    broker.publish(
      items.map((item) => {
        const call = { id: String(item), task: 'model', argsText: json([item]), kwargsText: json({}) };
        return {
          queue: 'q',
          priority: 0,
          text: encodeTaskMessage({ ...call, queue: 'q', deliveryTag: call.id, ...draftOf(item) }),
        };
      }),
    );
  const read = async (items: readonly number[]): Promise<unknown[]> =>
    (await results.read(items.map(String))).map((text = '{}') => {
      const { status = '', result } = JSON.parse(text) as { status?: string; result?: { exc_type: string } };
      return { SUCCESS: result, FAILURE: result?.exc_type, REVOKED: status }[status];
    });
  /** Starts the worker, and resolves to the result, the class of the error, or `REVOKED` of each call. */
  const ends = async (items: readonly number[]): Promise<unknown[]> => {
    worker.start();
    await expect.poll(async () => (await read(items)).includes(undefined), { interval: 5 }).toBe(false);
    return read(items);
  };
  return { broker, worker, runs, sizes, send, read, ends };
}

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

  test('does not keep calls with other arguments from starting', async () => {
    const { send, ends } = open({ batchSize: 2, batchWait: 3_600 });
    await send(range(4), (item) => ({ argsText: json([item, item]) }));
    expect(await ends(range(3))).toEqual(range(3));
  });
});

describe('in a batch of single calls', () => {
  const failing = (isBad: (item: number) => boolean) => (items: number[]) => {
    if (items.some(isBad)) throw new RangeError('bad');
    return items;
  };

  test.each([[[5]], [[0, 1, 2, 3, 4]], [[0, 7, 15]]])(
    'only the calls %j fail if they make the function throw',
    async (bad) => {
      const { send, ends } = open(
        { batchSize: 16 },
        failing((item) => bad.includes(item)),
      );
      await send(range(16));
      expect(await ends(range(16))).toEqual(range(16).map((item) => (bad.includes(item) ? 'RangeError' : item)));
    },
  );

  test('an outage fails all calls after three have failed alone', async () => {
    const { send, ends, runs } = open(
      { batchSize: 64 },
      failing(() => true),
    );
    await send(range(64));
    expect(new Set(await ends(range(64)))).toEqual(new Set(['RangeError']));
    expect(runs.filter(({ length }) => length === 1)).toHaveLength(3);
  });

  test('an error in the list fails, retries or ignores only its call', async () => {
    const errors = [undefined, new RangeError('bad'), new TypeError('again'), new Ignore()];
    const { send, ends, read, runs } = open(
      { batchSize: 4, autoretryFor: [TypeError], defaultRetryDelay: 0 },
      (items) => items.map((item) => (runs.length === 1 ? (errors[item] ?? item) : item)),
    );
    await send(range(4));
    expect(await ends(range(3))).toEqual([0, 'RangeError', 2]);
    expect([runs, await read([3])]).toEqual([[range(4), [2]], [undefined]]);
  });

  test('a list of the wrong length gives no call the result of another', async () => {
    const { send, ends } = open({ batchSize: 4 }, (items) => items.filter((item) => item !== 1));
    await send(range(4));
    expect(await ends(range(4))).toEqual([0, 'BatchMismatch', 2, 3]);
  });

  test('a value that is no list fails all calls, and the function does not run again', async () => {
    const { send, ends, runs } = open({ batchSize: 4 }, (items) => ({ saved: items.length }));
    await send(range(4));
    expect([await ends(range(4)), runs]).toEqual([range(4).map(() => 'BatchMismatch'), [range(4)]]);
  });

  test('`retry` is not split', async () => {
    const { send, ends, runs } = open({ batchSize: 4, maxRetries: 1 }, (items) =>
      runs.length === 1 ? current().retry({ countdown: 0 }) : items,
    );
    await send(range(3));
    expect(await ends(range(3))).toEqual(range(3));
    expect(runs.flat()).toEqual([0, 1, 2, 0, 1, 2]);
  });

  test('`retry` with no retry left fails only the bad call', async () => {
    const { send, ends } = open({ batchSize: 4, maxRetries: 1 }, (items) =>
      items.includes(1) ? current().retry({ error: new RangeError('bad') }) : items,
    );
    await send(range(3), () => ({ retries: 1 }));
    expect(await ends(range(3))).toEqual([0, 'RangeError', 2]);
  });

  test('a final state that the function stores for a bad item reaches no other call', async () => {
    const seen: unknown[] = [];
    const { send, ends, read } = open({ batchSize: 4 }, async (items) => {
      if (!items.includes(0)) return items;
      await current().updateState('FAILURE', { exc_type: 'Bad' });
      seen.push(...(await read([1])));
      throw new Ignore();
    });
    await send(range(2));
    expect(await ends(range(2))).toEqual(['Bad', 1]);
    expect(seen).not.toContain('Bad');
  });

  test.each([
    { limit: { softTimeLimit: 0.02 }, body: aborted, error: 'SoftTimeLimitExceeded' },
    { limit: { timeLimit: 0.02 }, body: () => new Promise(nothing), error: 'TimeLimitExceeded' },
  ])('$error fails all calls, and nothing runs again', async ({ limit, body, error }) => {
    const { send, ends, runs } = open({ batchSize: 4, ...limit }, body);
    await send(range(4));
    expect(await ends(range(4))).toEqual(range(4).map(() => error));
    expect(runs).toHaveLength(1);
  });

  test('terminating one call leaves the others their results and their signal', async () => {
    const gate = Promise.withResolvers<undefined>();
    const { send, ends, runs, worker } = open({ batchSize: 4 }, (items) =>
      Promise.race([aborted(), gate.promise.then(() => items)]),
    );
    await send(range(3));
    worker.start();
    await expect.poll(() => runs.length).toBe(1);
    expect(worker.revoke(['0'], { terminate: true })).toEqual(['0']);
    gate.resolve(undefined);
    expect([await ends(range(3)), runs.length]).toEqual([['REVOKED', 1, 2], 1]);
  });

  test('terminating all calls aborts the function', async () => {
    const { send, ends, runs, worker } = open({ batchSize: 4 }, aborted);
    await send(range(2));
    worker.start();
    await expect.poll(() => runs.length).toBe(1);
    worker.revoke(['0', '1'], { terminate: true });
    expect([await ends(range(2)), runs.length]).toEqual([['REVOKED', 'REVOKED'], 1]);
  });

  test("all failures count as one for the pod's health", async () => {
    const failures: unknown[] = [];
    const reportHealth = ({ failure }: { failure?: unknown }) => (
      failure && failures.push(failure),
      Promise.resolve('Serve' as const)
    );
    const { send, ends } = open(
      { batchSize: 8 },
      failing(() => true),
      { ejection: { fatalErrors: [], reportHealth } },
    );
    await send(range(8));
    await ends(range(8));
    expect(failures).toHaveLength(1);
  });

  test('a fatal error fails no call: all return to their queue, and run alone on the next worker', async () => {
    const ejection = { fatalErrors: [{ type: 'RangeError' }], reportHealth: () => Promise.resolve('Serve' as const) };
    const { send, runs, worker, broker, read } = open(
      { batchSize: 4 },
      failing(() => true),
      { ejection },
    );
    await send(range(3));
    worker.start();
    await expect.poll(() => [runs.length, worker.busy, broker.count('q')]).toEqual([1, 0, 3]);
    expect(await read(range(3))).toEqual([undefined, undefined, undefined]);
    const results = new MemoryResultStore();
    const next = open({ batchSize: 4 }, undefined, {
      consumer: new MemoryConsumer({ broker, results, queues: ['q'], podUid: 'next' }),
    });
    next.worker.start();
    await expect.poll(() => next.runs).toEqual([[0], [1], [2]]);
  });
});

test.each([
  [{ batchSize: 0 }, 'batchSize is 0; give a whole number from 1 to 10000'],
  [{ batchWait: 1 }, 'batchWait and batchAcross need batchSize'],
  [{ batchSize: 2, batchAcross: 'tenant' }, 'give a list of names'],
])('a task with the options %j is refused', (options, message) => {
  expect(() => task(options as TaskOptions, nothing)).toThrow(message);
});
