// One run's reservation in the operator's memory budget for fetching and publishing large results (`WorkBudget`). A run
// that waits for a reservation holds none, so runs cannot deadlock.
import { limits } from '#core/base/limits.ts';
import type { WorkBudget, BudgetRequester } from './work-budget.ts';

/** How many characters a run may handle in a pass without a reservation. */
const maxUnreservedLength = 1024 * 1024;

/** A run keeps its reservation while its next pass continues with the same texts, as after a fetch. */
export class WorkReservation implements BudgetRequester {
  readonly namespace: string;
  /** Called when a request that had to wait is granted. Returns whether the run will use the reservation. */
  onCapacity: () => boolean = () => false;
  readonly #budget: WorkBudget;
  #reserved = 0;
  #awaited = 0;
  /** True from the moment a waiting request is granted until the run uses the reservation. */
  #isUnused = false;

  constructor(budget: WorkBudget, namespace: string) {
    this.#budget = budget;
    this.namespace = namespace;
  }

  /** Whether this pass may handle `length` characters in total. If not, the callback is called when it may. */
  covers(length: number): boolean {
    if (length <= maxUnreservedLength) return true;
    if (length <= this.#reserved) {
      this.#isUnused = false;
      return true;
    }
    // The run already waits for at least this much. A new request would lose its position in the queue.
    if (length <= this.#awaited) return false;
    this.end();
    // The request includes what messages contain besides the texts, and the other messages of the same call.
    const requested = Math.max(length + maxUnreservedLength, limits.publishedBytesPerCall);
    if (this.#budget.take(this, requested)) this.#reserved = requested;
    else this.#awaited = requested;
    return this.#reserved > 0;
  }

  granted(length: number): void {
    this.#awaited = 0;
    this.#reserved = length;
    this.#isUnused = true;
    if (!this.onCapacity()) this.end();
  }

  /**
   * Releases the reservation after a pass, unless it was granted and has not been used yet. That one may be for the
   * run's outcome, which is stored after the passes; if runs passed such reservations on to each other, they could all
   * wait forever.
   */
  releaseAfterPass(): void {
    if (this.#awaited === 0 && !this.#isUnused) this.end();
  }

  /** Releases the reservation even if it is unused, because the run has nothing more to do for now. */
  releaseWhenIdle(): void {
    this.#isUnused = false;
    this.releaseAfterPass();
  }

  /** Releases the reservation and cancels any pending request. */
  end(): void {
    const reserved = this.#reserved;
    this.#reserved = 0;
    this.#awaited = 0;
    this.#isUnused = false;
    this.#budget.cancelRequest(this);
    if (reserved > 0) this.#budget.release(this, reserved);
  }
}
