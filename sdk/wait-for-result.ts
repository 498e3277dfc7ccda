// The wait behind `AsyncResult.get`. It polls a result with exponential backoff until the state is final, and polls
// early when the transport reports a change.
import { readyStatuses } from '#core/celery/results/result-meta.ts';
import type { ResultSnapshot, Results } from './transport.ts';

/** Polling is needed because a notification may be lost, and the Kubernetes transport sends none. */
const minPollIntervalMs = 100;
const maxPollIntervalMs = 1_000;

export interface WaitOptions {
  readonly results: () => Promise<Results>;
  readonly signal: AbortSignal;
  /** Called with each snapshot before the final one. */
  readonly onReading: (reading: ResultSnapshot) => void;
  /** Called with each transient error, after which the wait continues. */
  readonly onError: (error: unknown) => void;
}

/** Resolves to the final snapshot of an id. Rejects with the signal's reason as soon as it aborts. */
export async function waitForResult(id: string, options: WaitOptions): Promise<ResultSnapshot> {
  const { signal } = options;
  signal.throwIfAborted();
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason);
  signal.addEventListener('abort', abort);
  try {
    // A server may be slow to respond, and the timeout must apply then too.
    return await Promise.race([pollUntilFinal(id, options), aborted.promise]);
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

async function pollUntilFinal(
  id: string,
  { results, signal, onReading, onError }: WaitOptions,
): Promise<ResultSnapshot> {
  let changed = Promise.withResolvers<undefined>();
  const wake = (): void => changed.resolve(undefined);
  let stop: (() => void) | undefined;
  try {
    for (let intervalMs = minPollIntervalMs; ; intervalMs = Math.min(intervalMs * 2, maxPollIntervalMs)) {
      signal.throwIfAborted();
      changed = Promise.withResolvers();
      // Getting the transport each time ends the wait when the client was closed.
      const reading = await (await results()).read(id).catch((error: unknown) => {
        if ((error as { readonly retryable?: unknown }).retryable !== true) throw error;
        onError(error);
      });
      if (reading !== undefined && isFinal(reading)) return reading;
      if (reading !== undefined && !signal.aborted) onReading(reading);
      // Subscribe only after the first read: it costs more than a read, and a result that already exists does not need
      // it.
      stop ??= await listen(id, { results, signal }, wake);
      const timer = setTimeout(wake, intervalMs);
      await changed.promise;
      clearTimeout(timer);
    }
  } finally {
    stop?.();
  }
}

/** Returns a function that stops the calls of `wake`. */
async function listen(id: string, { results, signal }: Pick<WaitOptions, 'results' | 'signal'>, wake: () => void) {
  const transport = await results();
  signal.throwIfAborted();
  const stop = transport.listen(id, wake);
  signal.addEventListener('abort', wake);
  return (): void => {
    signal.removeEventListener('abort', wake);
    stop();
  };
}

function isFinal({ state, unavailable }: ResultSnapshot): boolean {
  return readyStatuses.has(state) || unavailable !== undefined;
}
