/**
 * Rate-limits the status writes that show task progress, across all Workflows. It is a token bucket that allows
 * `perSecond` writes a second, with a burst of the same size. When it is empty, each caller reserves a future token, in
 * order of arrival.
 */
export class WriteTurns {
  readonly #perSecond: number;
  readonly #turns = new Map<string, number>();
  /** When the next token is available. */
  #nextMs = -Infinity;

  constructor(perSecond: number) {
    this.#perSecond = perSecond;
  }

  /** How long the caller must wait for its token. 0 means that it may write now, and consumes the token. */
  waitMs(who: string, nowMs: number): number {
    const turnMs = this.#turns.get(who) ?? this.#next(nowMs);
    if (turnMs > nowMs) this.#turns.set(who, turnMs);
    else this.#turns.delete(who);
    return Math.max(0, turnMs - nowMs);
  }

  forget(who: string): void {
    this.#turns.delete(who);
  }

  #next(nowMs: number): number {
    const turnMs = Math.max(nowMs - 1_000, this.#nextMs);
    this.#nextMs = turnMs + 1_000 / this.#perSecond;
    return turnMs;
  }
}
