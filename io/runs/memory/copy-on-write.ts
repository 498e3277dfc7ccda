// Copy-on-write for the state of runs in `MemoryRunStore`, so that each step of a large run does not copy all of its
// state slots (the stored state of each task) and results.
import type { JsonText } from '#core/base/json-text.ts';
import type { StoredRun, WriteStrategy } from '#core/workflow/state/advance.ts';
import type { RetainedText } from '#core/workflow/state/unfetched-texts.ts';
import { encodeSlot, slotBytes, withSlots, type Slot, type Slots } from '#core/workflow/state/slots.ts';

/**
 * Mutates state slots and retained texts in place if this class created them and nobody else has them. Otherwise it
 * changes a copy.
 */
export class CopyOnWrite implements WriteStrategy {
  #exclusive = new WeakSet<object>();

  slots(slots: Slots, changes: readonly (readonly [index: number, slot: Slot])[]): Slots {
    if (!this.#exclusive.has(slots) || changes.some(([index]) => (index + 1) * slotBytes > slots.length)) {
      return this.#markExclusive(withSlots(slots, changes));
    }
    for (const [index, slot] of changes) slots.set(encodeSlot(slot), index * slotBytes);
    return slots;
  }

  kept(kept: StoredRun['kept'], texts: readonly (readonly [index: number, text: JsonText])[]): StoredRun['kept'] {
    if (!isExclusive(kept, this.#exclusive))
      return this.#markExclusive(new Map<number, RetainedText>([...kept, ...texts]));
    for (const [index, text] of texts) kept.set(index, text);
    return kept;
  }

  /** Records that a run was handed out, so that its state slots and texts are no longer mutated in place. */
  markShared({ slots, kept }: StoredRun): void {
    this.#exclusive.delete(slots);
    this.#exclusive.delete(kept);
  }

  /** Records that all runs were handed out. */
  markAllShared(): void {
    this.#exclusive = new WeakSet();
  }

  #markExclusive<T extends object>(copy: T): T {
    this.#exclusive.add(copy);
    return copy;
  }
}

function isExclusive(kept: StoredRun['kept'], exclusive: WeakSet<object>): kept is Map<number, RetainedText> {
  return exclusive.has(kept);
}
