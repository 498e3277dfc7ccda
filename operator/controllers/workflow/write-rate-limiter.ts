/**
 * Rate-limits the status writes that show task progress, across all Workflows. It is a token bucket that allows
 * `perSecond` writes a second, with a burst of the same size. When it is empty, each caller reserves a future token, in
 * order of arrival.
 */
export class WriteRateLimiter {
  readonly #perSecond: number;
  readonly #reservedAtMs = new Map<string, number>();
  /** When the next token is available. */
  #nextMs = -Infinity;

  constructor(perSecond: number) {
    this.#perSecond = perSecond;
  }

  /** How long the caller must wait for its token. 0 means that it may write now, and consumes the token. */
  waitMs(caller: string, nowMs: number): number {
    const tokenAtMs = this.#reservedAtMs.get(caller) ?? this.#reserve(nowMs);
    if (tokenAtMs > nowMs) this.#reservedAtMs.set(caller, tokenAtMs);
    else this.#reservedAtMs.delete(caller);
    return Math.max(0, tokenAtMs - nowMs);
  }

  forget(caller: string): void {
    this.#reservedAtMs.delete(caller);
  }

  #reserve(nowMs: number): number {
    const tokenAtMs = Math.max(nowMs - 1_000, this.#nextMs);
    this.#nextMs = tokenAtMs + 1_000 / this.#perSecond;
    return tokenAtMs;
  }
}
