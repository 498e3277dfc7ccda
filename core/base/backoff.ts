/** The first and the maximum delay of an exponential backoff. */
export interface Backoff {
  readonly baseMs: number;
  readonly capMs: number;
}

/**
 * Exponential backoff with jitter: the delay starts at the base, doubles with each failure and never exceeds the cap.
 * `random`, in [0, 1), spreads it over its upper half, so that callers that failed together do not retry together.
 * `failures` counts from 1.
 */
export function backoffMs(backoff: Backoff, failures: number, random: number): number {
  const doubled = backoff.baseMs * 2 ** Math.min(Math.max(failures, 1) - 1, 30);
  const full = Math.min(doubled, backoff.capMs);
  return Math.round(full / 2 + (full / 2) * random);
}
