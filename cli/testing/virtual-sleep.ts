// `sleep` of `arpeggio/testing`, which lets a task under test wait on the virtual clock. The current task call is found
// through AsyncLocalStorage.
import { AsyncLocalStorage } from 'node:async_hooks';
import { parseDurationMs } from '#core/base/duration.ts';

/** The context of one task call in a test. */
export interface TestCall {
  readonly clock: { readonly after: (delayMs: number, call: () => void) => () => void };
  readonly signal: AbortSignal;
  /** Marks the task as waiting for virtual time, so that the clock may advance. */
  nap(): void;
  /** Marks the task as busy again, which stops the clock. */
  wake(): void;
}

const calls = new AsyncLocalStorage<TestCall>();

export function withinCall<T>(call: TestCall, work: () => T): T {
  return calls.run(call, work);
}

/**
 * Waits for virtual time inside a task under test: `await sleep('10m')`. Rejects with the signal's reason if the task
 * is stopped first. Throws outside a task.
 */
export async function sleep(duration: string | number): Promise<void> {
  const call = calls.getStore();
  if (call === undefined)
    throw new Error('sleep() waits on the virtual clock, so it can only be called in a task of a workflow under test');
  const { promise, resolve, reject } = Promise.withResolvers<undefined>();
  const stop = call.clock.after(msOf(duration), () => resolve(undefined));
  const abort = (): void => reject(call.signal.reason as Error);
  call.signal.addEventListener('abort', abort, { once: true });
  if (call.signal.aborted) abort();
  call.nap();
  try {
    await promise;
  } finally {
    stop();
    call.signal.removeEventListener('abort', abort);
    call.wake();
  }
}

/** Converts a duration such as `'1h30m'`, or a number of milliseconds, to milliseconds. Throws RangeError. */
export function msOf(duration: string | number): number {
  const ms = typeof duration === 'number' ? duration : parseDurationMs(duration);
  if (ms !== undefined && ms >= 0) return ms;
  throw new RangeError(`${duration} is not a valid duration; give 90s, 10m, 1h30m, or a number of milliseconds`);
}
