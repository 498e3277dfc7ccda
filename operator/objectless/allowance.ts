/** A token bucket. By default it bounds the Workflows that nobody has asked for, so that failures do not flood the API server. */
export class Allowance {
  readonly #burst: number;
  readonly #perSecond: number;
  #left: number;
  #atMs: number | undefined;

  constructor(burst = 100, perSecond = 1) {
    [this.#burst, this.#perSecond, this.#left] = [burst, perSecond, burst];
  }

  /** Returns whether one more may be made now. */
  take(nowMs: number): boolean {
    this.#left = Math.min(this.#burst, this.#left + ((nowMs - (this.#atMs ?? nowMs)) / 1_000) * this.#perSecond);
    this.#atMs = nowMs;
    if (this.#left < 1) return false;
    this.#left -= 1;
    return true;
  }
}
