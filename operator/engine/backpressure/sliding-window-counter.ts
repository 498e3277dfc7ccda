// A sliding-window counter. Backpressure uses it to measure how many tasks workers have finished recently.

/** Events are counted in buckets, so the window is accurate to one bucket. */
const bucketCount = 10;

/** Counts the events of the last `withinMs` milliseconds (default: 100). */
export class SlidingWindowCounter {
  readonly #bucketMs: number;
  readonly #counts = new Array<number>(bucketCount).fill(0);
  #bucket = 0;
  #sum = 0;

  constructor(withinMs = 100) {
    this.#bucketMs = withinMs / bucketCount;
  }

  add(times: number, nowMs: number): void {
    this.#expire(nowMs);
    this.#counts[this.#bucket % bucketCount] = (this.#counts[this.#bucket % bucketCount] ?? 0) + times;
    this.#sum += times;
  }

  sum(nowMs: number): number {
    this.#expire(nowMs);
    return this.#sum;
  }

  #expire(nowMs: number): void {
    const bucket = Math.floor(nowMs / this.#bucketMs);
    // If the clock was set back, events count in the latest bucket. Nothing expires until the clock has caught up.
    const steps = Math.min(bucketCount, bucket - this.#bucket);
    for (let step = 1; step <= steps; step += 1) {
      const at = (this.#bucket + step) % bucketCount;
      this.#sum -= this.#counts[at] ?? 0;
      this.#counts[at] = 0;
    }
    if (steps === bucketCount) {
      this.#counts.fill(0);
      this.#sum = 0;
    }
    if (steps > 0) this.#bucket = bucket;
  }
}
