// The tasks of `random-batches.test.ts`. The items say what the function does, so that it also runs in a thread.
import { current, Ignore, Reject, task } from 'arpeggio';

export interface Item {
  readonly id: string;
  readonly does: string;
  visits: number;
}

class Flaky extends Error {
  override readonly name = 'Flaky';
}

/** The test replaces these for inline tasks. */
export const world = {
  wait: (_seconds: number): Promise<void> => Promise.resolve(),
  die: (): Promise<never> => process.exit(1),
  terminate: (_id: string): void => undefined,
  handled: [] as string[],
};

function untilAborted(): Promise<never> {
  const { signal } = current();
  return new Promise((_resolve, reject) => {
    if (signal.aborted) reject(signal.reason as Error);
    signal.addEventListener('abort', () => reject(signal.reason as Error));
  });
}

const fail = (error: Error): never => {
  throw error;
};

/** What an item does. A value other than undefined takes the place of its result. */
export const behaviours: Readonly<Record<string, (item: Item, retries: number) => unknown>> = {
  succeeds: () => undefined,
  throws: ({ id }) => fail(new RangeError(`bad ${id}`)),
  throwsAlike: () => fail(new RangeError('an outage')),
  throwsOnce: ({ id }, retries) => (retries === 0 ? fail(new Flaky(id)) : undefined),
  retriesOnce: (_item, retries) => (retries === 0 ? current().retry() : undefined),
  retriesAlways: ({ id }) => current().retry({ error: new TypeError(id) }),
  rejects: ({ id }) => fail(new Reject(id)),
  requeuesOnce: () => (current().request.redelivered ? undefined : fail(new Reject('', { requeue: true }))),
  ignores: () => fail(new Ignore()),
  storesFailure: ({ id }) =>
    current()
      .updateState('FAILURE', { id })
      .then(() => new Ignore()),
  returnsError: ({ id }) => new RangeError(id),
  returnsFlaky: ({ id }, retries) => (retries === 0 ? new Flaky(id) : undefined),
  returnsSymbol: () => Symbol('cannot be encoded'),
  isLeftOut: () => 'left out',
  dies: () => world.die(),
  isSlow: () => world.wait(3),
  hangs: () => new Promise(() => undefined),
  stopsAtSignal: untilAborted,
  catchesSignal: () => untilAborted().catch(() => undefined),
  isTerminated: ({ id }) => (world.terminate(id), untilAborted()),
};

async function run(items: Item[], further: { visits: number }): Promise<unknown[]> {
  const { request, batchRequests, signal } = current();
  const results: unknown[] = [];
  further.visits += 1;
  for (const [at, item] of items.entries()) {
    item.visits += 1;
    const own = signal.aborted ? 'unfinished' : await behaviours[item.does]?.(item, request.retries);
    const seen = [batchRequests[at]?.id, request.retries, request.headers['tenant']];
    if (own !== 'left out') results.push(own ?? [item, further, seen]);
  }
  return results;
}

export const sizes = [1, 3, 8, 32] as const;
const ofSize = (batchSize: number) =>
  task({ batchSize, autoretryFor: [Flaky], maxRetries: 2, defaultRetryDelay: 0 }, run.bind(null));

export const size1 = ofSize(1);
export const size3 = ofSize(3);
export const size8 = ofSize(8);
export const size32 = ofSize(32);

export const handler = task({ inline: true }, (...args: unknown[]) => void world.handled.push(String(args.at(-1))));
