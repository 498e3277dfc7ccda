// Limits the memory of task results that the operator has received but not processed yet. While the budget is full,
// further results stay in the result store, and a later poll finds them.
import { limits } from '#core/base/limits.ts';

/** The budget of all engines together. Each engine whose inboxes are not empty gets an equal part. */
export class SharedInboxBudget {
  readonly #maxLength: number;
  #activeEngines = 0;

  /** `maxLength` is in characters. Default: unlimited. */
  constructor(maxLength = Infinity) {
    this.#maxLength = maxLength;
  }

  get limitPerEngine(): number {
    return this.#maxLength / Math.max(1, this.#activeEngines);
  }

  /** Records that an engine has started or stopped using the budget. */
  change(by: 1 | -1): void {
    this.#activeEngines += by;
  }
}

/** The budget of all inboxes of one engine, in characters. */
export class InboxBudget {
  readonly #maxLength: number;
  readonly #shared: SharedInboxBudget;
  #taken = 0;
  #waiting: (() => void)[] = [];

  constructor(maxLength: number = limits.unprocessedResultBytes, shared = new SharedInboxBudget()) {
    this.#maxLength = maxLength;
    this.#shared = shared;
  }

  get isFull(): boolean {
    return this.#taken > 0 && this.#taken >= this.#limit;
  }

  /**
   * How many characters may be fetched at once. The limit may be exceeded by this much, or by a single larger result.
   */
  get fetchLength(): number {
    return this.#limit / 8;
  }

  get #limit(): number {
    return Math.min(this.#maxLength, this.#shared.limitPerEngine);
  }

  take(length: number): void {
    this.#change(length);
  }

  /** Releases part of the budget. If it is then no longer full, all waiters are called. */
  release(length: number): void {
    this.#change(-length);
    if (this.isFull) return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const call of waiting) call();
  }

  /** Calls `call` once, as soon as something was released and the budget is not full. */
  onceFree(call: () => void): void {
    this.#waiting.push(call);
  }

  #change(by: number): void {
    const wasInUse = this.#taken > 0;
    this.#taken += by;
    const isInUse = this.#taken > 0;
    if (isInUse !== wasInUse) this.#shared.change(isInUse ? 1 : -1);
  }
}
