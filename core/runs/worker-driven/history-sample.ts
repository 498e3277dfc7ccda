// Samples which successful worker-driven runs (small canvases whose workers send each next step) are recorded in the
// history in Redis. Recording all of them has two problems. The history keeps only the latest runs, so a flood of
// successes would evict every failure within seconds. And writing an entry costs more CPU time than the rest of a run.

/** Up to this rate every success is recorded. */
const COMPLETE_PER_SECOND = 100;
const MIN_PER_SECOND = 10;

export class HistorySample {
  #second = 0;
  #limit = COMPLETE_PER_SECOND;
  #seen = 0;
  #recorded = 0;
  readonly #kinds = new Set<string>();

  /**
   * Whether to record this success. The more the previous second exceeded `COMPLETE_PER_SECOND`, the fewer are recorded
   * in this one. The first run of each `kind` in a second is preferred, so that a flood hides no rare canvas.
   */
  includes(kind: string, nowMs: number): boolean {
    this.#advanceTo(Math.floor(nowMs / 1_000));
    this.#seen += 1;
    if (this.#recorded >= (this.#kinds.has(kind) ? this.#limit : COMPLETE_PER_SECOND)) return false;
    this.#recorded += 1;
    this.#kinds.add(kind);
    return true;
  }

  #advanceTo(second: number): void {
    if (second === this.#second) return;
    const rate = Math.max(second === this.#second + 1 ? this.#seen : 0, COMPLETE_PER_SECOND);
    this.#limit = Math.max(MIN_PER_SECOND, COMPLETE_PER_SECOND ** 2 / rate);
    this.#second = second;
    this.#seen = 0;
    this.#recorded = 0;
    this.#kinds.clear();
  }
}
