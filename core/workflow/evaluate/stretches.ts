// A cache of values that were computed from ranges of a run's state slots. An entry is valid until a slot in its range
// is written. `evaluation-cache.ts` uses it to re-evaluate only the changed parts of a wide run.

/** Tracks which slots have changed. */
export interface SlotChanges {
  /** The number of changes so far. */
  readonly changes: number;
  /** Whether no slot from `from` up to, not including, `to` was written after change number `since`. */
  isUntouched(from: number, to: number, since: number): boolean;
}

interface Kept<T> {
  readonly value: T;
  readonly to: number;
  readonly madeAt: number;
}

/** Entries are keyed by the start of their range, which runs from `from` up to, not including, `to`. */
export class Stretches<T> {
  readonly #slots: SlotChanges;
  /** Created on first use, because most runs have no wide element. */
  #kept: Map<number, Kept<T>> | undefined;

  constructor(slots: SlotChanges) {
    this.#slots = slots;
  }

  find(from: number, to: number): T | undefined {
    const kept = this.#kept?.get(from);
    if (kept?.to !== to || !this.#slots.isUntouched(from, to, kept.madeAt)) return undefined;
    return kept.value;
  }

  keep(from: number, to: number, value: T): void {
    this.#kept ??= new Map();
    this.#kept.set(from, { value, to, madeAt: this.#slots.changes });
  }

  clear(): void {
    this.#kept = undefined;
  }
}
