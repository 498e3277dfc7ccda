// Buffers a run's observations (task results, starts and failures) until its next pass (one decide-and-write cycle of
// the engine) processes them. Their size counts against the engine's inbox budget.
import { limits } from '#core/base/limits.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import type { InboxBudget } from '../memory/inbox-budget.ts';

/** The unprocessed observations of one run, oldest first. */
export class Inbox {
  readonly #budget: InboxBudget;
  #seen: Observation[] = [];
  /** Observations that wait for texts from the store. They schedule no pass: one follows when the texts arrive. */
  #deferred: readonly Observation[] = [];
  #waiting = 0;
  /** The characters of the waiting observations and of those that are being processed. */
  #taken = 0;

  constructor(budget: InboxBudget) {
    this.#budget = budget;
  }

  get isEmpty(): boolean {
    return this.#seen.length === 0;
  }

  /**
   * Whether a failure is waiting. It may belong to a task that was failed before it was published, and must not be
   * published now.
   */
  get hasFailure(): boolean {
    return this.#seen.some(({ seen }) => seen === 'Failed');
  }

  has(observation: Observation): boolean {
    return this.#seen.includes(observation);
  }

  add(observation: Observation): void {
    const length = lengthOf(observation);
    this.#seen.push(observation);
    this.#waiting += length;
    this.#taken += length;
    this.#budget.take(length);
  }

  /**
   * Takes the oldest observations: at most `maxCount`, and no more than fit into one call by the size of their results,
   * but at least one. They count against the budget until `settle`.
   */
  take(maxCount: number): readonly Observation[] {
    let count = 0;
    let length = 0;
    while (count < Math.min(maxCount, this.#seen.length) && length < limits.recordedBytesPerCall) {
      const seen = this.#seen[count];
      if (seen !== undefined) length += lengthOf(seen);
      count += 1;
    }
    this.#waiting -= length;
    const taken = this.#seen.splice(0, count);
    if (this.#deferred.length === 0) return taken;
    taken.push(...this.#deferred);
    this.#deferred = [];
    return taken;
  }

  /** Keeps observations that were taken but could not be processed yet, for the next `take`. */
  defer(seen: readonly Observation[]): void {
    this.#deferred = seen;
  }

  /** Returns taken observations to the inbox. Call it before `settle`. */
  putBack(seen: readonly Observation[]): void {
    this.#deferred = [];
    this.#seen.unshift(...seen);
    this.#waiting += seen.reduce((sum, each) => sum + lengthOf(each), 0);
  }

  /** Releases the budget of the observations that were taken and not returned. */
  settle(): void {
    const settled = this.#taken - this.#waiting;
    this.#taken = this.#waiting;
    if (settled !== 0) this.#budget.release(settled);
  }

  clear(): void {
    this.#seen = [];
    this.#deferred = [];
    this.#waiting = 0;
    this.settle();
  }
}

function lengthOf(observation: Observation): number {
  if (observation.seen === 'Succeeded') return observation.result.length;
  if ('failure' in observation) return observation.failure.exc.length + observation.failure.traceback.length;
  return 0;
}
