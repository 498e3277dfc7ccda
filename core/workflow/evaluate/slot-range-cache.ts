// A cache of values that were computed from ranges of a run's state slots (the stored state of each task). An entry is
// valid until a slot in its range is written. `evaluation-cache.ts` uses it to re-evaluate only the changed parts of a
// wide run.

/** Tracks which state slots have changed. */
export interface SlotChanges {
  /** The number of changes so far. */
  readonly changes: number;
  /** Whether no state slot from `from` up to, not including, `to` was written after change number `since`. */
  isUntouched(from: number, to: number, since: number): boolean;
}

interface CacheEntry<T> {
  readonly value: T;
  readonly to: number;
  readonly madeAt: number;
}

/** Entries are keyed by the start of their range, which runs from `from` up to, not including, `to`. */
export class SlotRangeCache<T> {
  readonly #slots: SlotChanges;
  /** Created on first use, because most runs have no wide element. */
  #entries: Map<number, CacheEntry<T>> | undefined;

  constructor(slots: SlotChanges) {
    this.#slots = slots;
  }

  find(from: number, to: number): T | undefined {
    const entry = this.#entries?.get(from);
    if (entry?.to !== to || !this.#slots.isUntouched(from, to, entry.madeAt)) return undefined;
    return entry.value;
  }

  store(from: number, to: number, value: T): void {
    this.#entries ??= new Map();
    this.#entries.set(from, { value, to, madeAt: this.#slots.changes });
  }

  clear(): void {
    this.#entries = undefined;
  }
}
