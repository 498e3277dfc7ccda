// Tracks how many worker slots an operator may believe a pool to have, given that its information can be stale. The
// checker of the backpressure limit needs that range.

/** The lowest and highest number of slots that an operator may assume. */
export interface SlotRange {
  readonly min: number;
  readonly max: number;
}

/** The values of a number over time. */
class TimeSeries {
  #values: { readonly atMs: number; readonly value: number }[] = [{ atMs: -Infinity, value: 0 }];

  record(atMs: number, value: number): void {
    if (this.#values.at(-1)?.value !== value) this.#values.push({ atMs, value });
  }

  /** All values that it has had at or after `atMs`. Older ones are discarded. */
  since(atMs: number): readonly number[] {
    const next = this.#values.findIndex((each) => each.atMs > atMs);
    this.#values = this.#values.slice(next === -1 ? -1 : next - 1);
    return this.#values.map(({ value }) => value);
  }
}

/**
 * Operators have two sources: what the workers report when the depths are read, and the ready replicas of the
 * Deployment. The greater number counts.
 */
export class KnownSlots {
  readonly #reported = new TimeSeries();
  readonly #ready = new TimeSeries();

  /** Records the slots that the workers reported. */
  recordReported(atMs: number, slots: number): void {
    this.#reported.record(atMs, slots);
  }

  /** Records the slots of the Deployment's ready replicas. */
  recordReady(atMs: number, slots: number): void {
    this.#ready.record(atMs, slots);
  }

  /**
   * The range for an operator whose information dates from `atMs` or later. Successive calls must not go back in time.
   */
  since(atMs: number): SlotRange {
    const ready = this.#ready.since(atMs);
    // Workers whose pods are deleted no longer count, however recently they reported.
    return { min: Math.min(...ready), max: Math.max(...ready, ...this.#reported.since(atMs)) };
  }
}
