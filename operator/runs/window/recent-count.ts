// A sliding-window counter. Backpressure uses it to measure how many tasks workers have finished recently.

/** Events are counted in buckets, so the window is accurate to one bucket. */
const slices = 10;

/** Counts the events of the last `withinMs` milliseconds (default: 100). */
export class RecentCount {
  readonly #sliceMs: number;
  readonly #counts = new Array<number>(slices).fill(0);
  #slice = 0;
  #sum = 0;

  constructor(withinMs = 100) {
    this.#sliceMs = withinMs / slices;
  }

  add(times: number, nowMs: number): void {
    this.#forget(nowMs);
    this.#counts[this.#slice % slices] = (this.#counts[this.#slice % slices] ?? 0) + times;
    this.#sum += times;
  }

  sum(nowMs: number): number {
    this.#forget(nowMs);
    return this.#sum;
  }

  #forget(nowMs: number): void {
    const slice = Math.floor(nowMs / this.#sliceMs);
    // If the clock was set back, events count in the latest bucket. Nothing expires until the clock has caught up.
    const steps = Math.min(slices, slice - this.#slice);
    for (let step = 1; step <= steps; step += 1) {
      const at = (this.#slice + step) % slices;
      this.#sum -= this.#counts[at] ?? 0;
      this.#counts[at] = 0;
    }
    if (steps === slices) {
      this.#counts.fill(0);
      this.#sum = 0;
    }
    if (steps > 0) this.#slice = slice;
  }
}
