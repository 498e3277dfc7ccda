/**
 * Distinguishes work that is slow, as on a busy machine, from work that has stopped. The benchmark fails a measurement
 * only for the latter.
 */
export class StallDetector {
  readonly #timeoutMs: number;
  #seen: string | undefined;
  #sinceMs = 0;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Whether `seen` has been unchanged for longer than the timeout. It must change whenever there is progress. */
  isStalled(seen: string, nowMs: number): boolean {
    if (seen !== this.#seen) this.#sinceMs = nowMs;
    this.#seen = seen;
    return nowMs - this.#sinceMs > this.#timeoutMs;
  }
}
