// Copy-on-write for the state of runs in `MemoryRunStore`, so that each step of a large run does not copy all of its
// slots and results.
import type { JsonText } from '#core/base/json-text.ts';
import type { StoredRun, Writing } from '#core/workflow/state/advance.ts';
import type { KeptText } from '#core/workflow/state/left-texts.ts';
import { encodeSlot, slotBytes, withSlots, type Slot, type Slots } from '#core/workflow/state/slots.ts';

/**
 * Mutates slots and retained texts in place if this class created them and nobody else has them. Otherwise it changes a
 * copy.
 */
export class OwnWriting implements Writing {
  #own = new WeakSet<object>();

  slots(slots: Slots, changes: readonly (readonly [index: number, slot: Slot])[]): Slots {
    if (!this.#own.has(slots) || changes.some(([index]) => (index + 1) * slotBytes > slots.length)) {
      return this.#made(withSlots(slots, changes));
    }
    for (const [index, slot] of changes) slots.set(encodeSlot(slot), index * slotBytes);
    return slots;
  }

  kept(kept: StoredRun['kept'], texts: readonly (readonly [index: number, text: JsonText])[]): StoredRun['kept'] {
    if (!isOwn(kept, this.#own)) return this.#made(new Map<number, KeptText>([...kept, ...texts]));
    for (const [index, text] of texts) kept.set(index, text);
    return kept;
  }

  /** Records that a run was handed out, so that its slots and texts are no longer mutated in place. */
  give({ slots, kept }: StoredRun): void {
    this.#own.delete(slots);
    this.#own.delete(kept);
  }

  /** Records that all runs were handed out. */
  giveAll(): void {
    this.#own = new WeakSet();
  }

  #made<T extends object>(made: T): T {
    this.#own.add(made);
    return made;
  }
}

function isOwn(kept: StoredRun['kept'], own: WeakSet<object>): kept is Map<number, KeptText> {
  return own.has(kept);
}
