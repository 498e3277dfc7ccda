// An evictable in-memory cache of the results and failures that one run has stored in Redis, by task (the index of its
// state slot). `RetainedBudget` makes it evict texts when the operator's memory limits are exceeded.
import type { RetainedTextLookup } from '#core/runs/workflow/state/run-state.ts';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import type { RetainedBudget, ResultHolder } from './retained-budget.ts';

export interface RetainedTextsOptions {
  readonly budget: RetainedBudget;
  readonly namespace: string;
  /** Whether the text of a state slot may be evicted, because the store has it and can return it when it is needed. */
  readonly mayEvict: (at: number) => boolean;
}

/** From this length on it costs less to fetch a text from the store again than to keep it in memory. */
const longLength = 16 * 1024;

/** Each value is either the text itself, or the length of a text that is only in the store. */
export class RetainedTexts implements ResultHolder, RetainedTextLookup {
  readonly #options: RetainedTextsOptions;
  /** In the order in which they were set, oldest first. */
  #texts = new Map<number, RetainedText>();
  #length = 0;
  #isCounted = false;
  #hasEvicted = false;
  #isInUse = false;
  /** The state slots whose texts were fetched for use, and whether the current pass has read each. */
  readonly #fetched = new Map<number, boolean>();

  constructor(options: RetainedTextsOptions) {
    this.#options = options;
  }

  get namespace(): string {
    return this.#options.namespace;
  }

  /** The number of characters in memory. 0 while the texts do not count towards the limits (see `count`). */
  get length(): number {
    return this.#isCounted ? this.#length : 0;
  }

  /** Whether some texts may be only in the store. */
  get hasEvicted(): boolean {
    return this.#hasEvicted;
  }

  get all(): ReadonlyMap<number, RetainedText> {
    return this.#texts;
  }

  get(at: number): RetainedText | undefined {
    if (this.#fetched.has(at)) this.#fetched.set(at, true);
    return this.#texts.get(at);
  }

  /** Replaces all texts. */
  replace(texts: ReadonlyMap<number, RetainedText>): void {
    this.#texts = new Map(texts);
    this.#fetched.clear();
    let length = 0;
    this.#hasEvicted = false;
    for (const text of texts.values()) {
      length += lengthOf(text);
      this.#hasEvicted ||= typeof text === 'number';
    }
    this.#grow(length - this.#length);
  }

  /** Sets the text of a state slot; undefined removes it. */
  set(at: number, text: RetainedText | undefined): void {
    const before = this.#texts.get(at);
    if (before === text) return;
    if (before !== undefined) this.#texts.delete(at);
    if (text !== undefined) this.#texts.set(at, text);
    this.#grow(lengthOf(text) - lengthOf(before));
  }

  /** Sets a text that was fetched from the store for use. */
  setFetched(at: number, text: RetainedText | undefined): void {
    this.set(at, text);
    this.#fetched.set(at, true);
  }

  /** Starts tracking which of the fetched texts the pass reads. */
  beginPass(): void {
    for (const at of this.#fetched.keys()) this.#fetched.set(at, false);
  }

  /**
   * Evicts the fetched texts that the pass did not read. Others are fetched next, and all of them together may not fit.
   */
  evictUnused(): void {
    const before = this.#length;
    for (const [at, isUsed] of this.#fetched) {
      if (isUsed) continue;
      this.#fetched.delete(at);
      this.#evictSlot(at);
    }
    if (this.#isCounted && this.#length !== before) this.#options.budget.change(this, this.#length - before);
  }

  /**
   * Marks the texts as in use or not. While they are in use none is evicted, because the fetched ones are about to be
   * read.
   */
  use(isInUse: boolean): void {
    const mayBeMany = this.#isInUse && !isInUse;
    this.#isInUse = isInUse;
    if (!isInUse) this.#fetched.clear();
    if (mayBeMany && this.#isCounted) this.#options.budget.freed(this);
  }

  /** Applies the limits again, because more texts can be evicted than before. */
  enforceLimits(): void {
    this.#grow(0);
  }

  /** Evicts long texts first, then short ones; within each class, oldest first. */
  evict(maxLength: number): void {
    if (this.#isInUse) return;
    const before = this.#length;
    for (const minLength of [longLength, 1]) {
      for (const [at, text] of this.#texts) {
        if (this.#length <= maxLength) break;
        if (lengthOf(text) >= minLength) this.#evictSlot(at);
      }
    }
    if (this.#length !== before) this.#options.budget.change(this, this.#length - before);
  }

  /** Evicts the texts of these state slots, as far as the store has them. Returns the freed length. */
  evictSlots(slots: readonly number[]): number {
    const before = this.#length;
    for (const at of slots) this.#evictSlot(at);
    if (this.#isCounted && this.#length !== before) this.#options.budget.change(this, this.#length - before);
    return before - this.#length;
  }

  /** Sets whether the texts count towards the operator's limits. They stop counting when the run is over. */
  count(isCounted: boolean): void {
    if (this.#isCounted === isCounted) return;
    this.#isCounted = isCounted;
    this.#options.budget.change(this, isCounted ? this.#length : -this.#length);
  }

  #evictSlot(at: number): void {
    const text = this.#texts.get(at);
    if (typeof text !== 'string' || !this.#options.mayEvict(at)) return;
    this.#texts.set(at, text.length);
    this.#hasEvicted = true;
    this.#length -= text.length;
  }

  #grow(by: number): void {
    this.#length += by;
    if (this.#isCounted) this.#options.budget.change(this, by);
  }
}

function lengthOf(text: RetainedText | undefined): number {
  return typeof text === 'string' ? text.length : 0;
}
