/**
 * Tells work that goes slowly, as on a busy machine, from work that has stopped. Only the second is a reason to give
 * up.
 */
export class Standstill {
  readonly #mostMs: number;
  #seen: string | undefined;
  #sinceMs = 0;

  constructor(mostMs: number) {
    this.#mostMs = mostMs;
  }

  /** Whether the same has been seen for too long. `seen` changes whenever anything has been done. */
  holds(seen: string, nowMs: number): boolean {
    if (seen !== this.#seen) this.#sinceMs = nowMs;
    this.#seen = seen;
    return nowMs - this.#sinceMs > this.#mostMs;
  }
}
