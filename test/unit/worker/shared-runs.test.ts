import { describe, expect, test } from 'vitest';
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { systemClock } from '#io/system-clock.ts';
import { runningTaskId } from '#worker/tasks/running-task-id.ts';
import { current, Ignore } from '#worker/tasks/task-api.ts';
import { headersOf, nothing, open, range } from './batching-worker.ts';

const aborted = (): Promise<never> =>
  new Promise((_resolve, reject) => {
    const { signal } = current();
    signal.addEventListener('abort', () => reject(signal.reason as Error));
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

  test.each([
    { bad: 'the first of 64 items is', isBad: (item: number) => item === 0, most: 13 },
    { bad: 'all 64 items are', isBad: () => true, most: 80 },
  ])('the function runs at most $most times if $bad bad', async ({ isBad, most }) => {
    const { send, ends, runs } = open({ batchSize: 64 }, failing(isBad));
    await send(range(64));
    expect(await ends(range(64))).toEqual(range(64).map((item) => (isBad(item) ? 'RangeError' : item)));
    expect(runs.length).toBeLessThanOrEqual(most);
  });

  test('a shared run has only what its calls have in common, and the request of each item', async () => {
    const seen: { parent: unknown; request: object; batchRequests: readonly { id: string }[] }[] = [];
    const { send, ends } = open({ batchSize: 2 }, (items) => {
      seen.push({ ...current(), parent: runningTaskId() });
      return items;
    });
    await send(range(3), (item) => ({
      parentId: `parent${item}`,
      ...headersOf({
        tenant: 'a',
        arpeggio_key: `${item}/0/0`,
        baggage: `sentry-x=${item},plan=b`,
        'request-id': item,
      }),
    }));
    await ends(range(3));
    const [shared, alone] = seen;
    const id = expect.stringMatching(/^[\da-f-]{36}$/) as string;
    expect(shared).toMatchObject({ parent: undefined, request: { id, rootId: id, parentId: null, key: undefined } });
    expect(shared?.request).toHaveProperty('headers', { tenant: 'a', baggage: 'plan=b' });
    expect(shared?.batchRequests).toMatchObject([
      { id: '0', key: '0/0/0' },
      { id: '1', parentId: 'parent1' },
    ]);
    expect(alone).toMatchObject({ parent: '2', request: { id: '2' }, batchRequests: [{ id: '2' }] });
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

  test('`retry` retries only the call whose item asks for it', async () => {
    const { send, ends } = open({ batchSize: 4, maxRetries: null }, (items) =>
      items.includes(1) ? current().retry({ countdown: 3_600 }) : items.map(() => current().request.retries),
    );
    await send(range(4));
    expect(await ends([0, 2, 3])).toEqual([0, 0, 0]);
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
  ])('$error fails only the slow call, and batches keep their size', async ({ limit, body, error }) => {
    const { send, ends, runs, sizes } = open({ batchSize: 4, ...limit }, (items) =>
      items.includes(1) ? body() : items,
    );
    await send(range(8));
    expect(await ends(range(8))).toEqual(range(8).map((item) => (item === 1 ? error : item)));
    expect(runs.slice(0, 5)).toEqual([range(4), [0], [1], [2], [3]]);
    expect(sizes.at(-1)).toEqual({ model: 4 });
  });

  test('after a time limit, the calls that cannot start within a second return to their queue, and run alone', async () => {
    const gate = Promise.withResolvers<undefined>();
    const { send, ends, runs, worker, broker } = open({ batchSize: 4, softTimeLimit: 0.02 }, (items) =>
      items.length > 1 ? aborted() : gate.promise.then(() => items.map(() => current().request.retries)),
    );
    await send(range(3));
    worker.start();
    await expect.poll(() => [runs.length, broker.count('q')], { timeout: 30_000 }).toEqual([2, 2]);
    gate.resolve(undefined);
    expect([await ends(range(3)), runs]).toEqual([
      [0, 0, 0],
      [range(3), [0], [1], [2]],
    ]);
  });

  test('a time limit that each call keeps alone halves later batches, until they recover ten minutes later', async () => {
    let offsetMs = 0;
    const { send, ends, runs } = open(
      { batchSize: 4, softTimeLimit: 0.02 },
      (items) => (items.length > 2 && offsetMs === 0 ? aborted() : items),
      { nowMs: () => systemClock.nowMs() + offsetMs },
    );
    await send(range(8));
    await ends(range(8));
    expect(runs.map(({ length }) => length)).toEqual([4, 1, 1, 1, 1, 2, 2]);
    offsetMs = 600_000;
    await send([8, 9, 10, 11]);
    await ends([8, 9, 10, 11]);
    expect(runs.at(-1)).toEqual([8, 9, 10, 11]);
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

  test('a pod that is ejected for the failures returns the other calls to their queue', async () => {
    let failures = 0;
    const reportHealth = ({ failure }: { failure?: unknown }) =>
      Promise.resolve((failures += failure ? 1 : 0) < 2 ? ('Serve' as const) : ('Wait' as const));
    const { send, ends, read, worker, broker } = open(
      { batchSize: 8 },
      failing(() => true),
      { ejection: { fatalErrors: [], reportHealth } },
    );
    await send(range(8));
    await ends([0, 1]);
    await worker.drain(60_000);
    expect([(await read(range(8))).filter(Boolean), broker.count('q')]).toEqual([['RangeError', 'RangeError'], 6]);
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
