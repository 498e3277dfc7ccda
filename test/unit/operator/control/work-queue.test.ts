import { setImmediate as tick } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { WorkQueue } from '#operator/control/work-queue.ts';

/** A queue whose passes end when the test says so. */
function aQueue(concurrency = 10) {
  const started: string[] = [];
  const failures: { key: string; failures: number; waitMs: number }[] = [];
  const open = new Map<string, PromiseWithResolvers<undefined>>();
  const queue = new WorkQueue({
    concurrency,
    work: async (key) => {
      started.push(key);
      const pass = Promise.withResolvers<undefined>();
      open.set(key, pass);
      await pass.promise;
    },
    onFailure: (key, _error, retry) => failures.push({ key, ...retry }),
  });
  const end = async (key: string, error?: Error): Promise<void> => {
    if (error === undefined) open.get(key)!.resolve(undefined);
    else open.get(key)!.reject(error);
    await settled();
  };
  return { queue, started, failures, end };
}

/** Lets everything run that only waits for promises. */
async function settled(): Promise<void> {
  for (let i = 0; i < 10; i += 1) await Promise.resolve();
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe("a controller's work queue", () => {
  test('processes a key once although it was added many times while it waited', async () => {
    const { queue, started, end } = aQueue(1);
    queue.add('a');
    for (let i = 0; i < 5; i += 1) queue.add('b');
    await end('a');
    await end('b');
    await tick();
    expect(started).toEqual(['a', 'b']);
  });

  test('reports how long its oldest key has waited, however often that key was added', async () => {
    const { queue, end } = aQueue(1);
    for (const key of ['a', 'b', 'c', 'b']) {
      queue.add(key);
      vi.advanceTimersByTime(100);
    }
    expect(queue.oldestWaitMs).toBe(300);
    await end('a');
    expect(queue.oldestWaitMs).toBe(200);
    await end('b');
    expect(queue.oldestWaitMs).toBe(0);
  });

  test('never processes one key twice at once, and processes it again if it was added meanwhile', async () => {
    const { queue, started, end } = aQueue();
    queue.add('a');
    queue.add('a');
    queue.add('a');
    expect(started).toEqual(['a']);
    await end('a');
    expect(started).toEqual(['a', 'a']);
    await end('a');
    expect(started).toEqual(['a', 'a']);
  });

  test('processes no more keys at once than its concurrency allows', async () => {
    const { queue, started, end } = aQueue(2);
    for (const key of ['a', 'b', 'c', 'd']) queue.add(key);
    expect(started).toEqual(['a', 'b']);
    await end('a');
    expect(started).toEqual(['a', 'b', 'c']);
  });

  test('retries a failed key after a delay that doubles', async () => {
    const { queue, started, failures, end } = aQueue();
    queue.add('a');
    for (let failure = 1; failure <= 3; failure += 1) {
      await end('a', new Error('broken'));
      expect(started).toHaveLength(failure);
      vi.advanceTimersByTime(failures.at(-1)!.waitMs);
      expect(started).toHaveLength(failure + 1);
    }
    const [first, second, third] = failures.map(({ waitMs }) => waitMs) as [number, number, number];
    expect(first).toBeLessThanOrEqual(50);
    expect(second).toBeGreaterThanOrEqual(50);
    expect(third).toBeGreaterThanOrEqual(100);
  });

  test('waits at most 60 s however often a key fails', async () => {
    const { queue, failures, end } = aQueue();
    queue.add('a');
    for (let failure = 1; failure <= 20; failure += 1) {
      await end('a', new Error('broken'));
      vi.advanceTimersByTime(failures.at(-1)!.waitMs);
    }
    expect(failures.at(-1)!.waitMs).toBeGreaterThanOrEqual(30_000);
    expect(failures.at(-1)!.waitMs).toBeLessThanOrEqual(60_000);
  });

  test('resets the delay of a key after a success', async () => {
    const { queue, failures, end } = aQueue();
    queue.add('a');
    await end('a', new Error('broken'));
    vi.advanceTimersByTime(50);
    await end('a');
    queue.add('a');
    await end('a', new Error('broken again'));
    expect(failures.map(({ failures: count }) => count)).toEqual([1, 1]);
  });

  test("waits at least as long as the API server's Retry-After before it retries a key", async () => {
    const { queue, failures, end } = aQueue();
    queue.add('a');
    await end('a', Object.assign(new Error('slow down'), { retryAfterMs: 7_000 }));
    expect(failures.at(-1)!.waitMs).toBe(7_000);
  });

  test('uses the earliest of several times at which a key is to be requeued', () => {
    const { queue, started } = aQueue();
    queue.addAfter('a', 1_000);
    queue.addAfter('a', 200);
    queue.addAfter('a', 5_000);
    vi.advanceTimersByTime(199);
    expect(started).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(started).toEqual(['a']);
  });

  test('waits for running reconciles when it is closed, and starts no others', async () => {
    const { queue, started, end } = aQueue(1);
    queue.add('a');
    queue.add('b');
    queue.addAfter('c', 10);
    let isClosed = false;
    const closing = queue.close().then(() => (isClosed = true));
    await settled();
    expect(isClosed).toBe(false);
    await end('a');
    await closing;
    vi.advanceTimersByTime(100);
    expect(started).toEqual(['a']);
  });
});
