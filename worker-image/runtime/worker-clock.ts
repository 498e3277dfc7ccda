import type { Timers } from '#core/base/timers.ts';

/** The clock and timers that the worker's runtime gets as a dependency, so that tests can use virtual time. */
export interface WorkerClock {
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Calls once, after at least this delay. The returned function cancels the call. */
  readonly after: Timers['after'];
}

/** Resolves after at least `delayMs`. */
export function pause({ after }: Pick<WorkerClock, 'after'>, delayMs: number): Promise<void> {
  return new Promise((resolve) => after(delayMs, resolve));
}
