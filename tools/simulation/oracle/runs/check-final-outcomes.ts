import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { hasEnded, readSlot, slotBytes, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { assertSame, Violation } from '../violation.ts';

type Outcomes = Pick<StoredRun, 'slots' | 'kept'>;

/**
 * Checks invariant P2 across one change of a stored run: once a task has ended, neither its state slot nor its retained
 * result changes, unless a loop has `discarded` that result. Throws a `Violation` otherwise.
 */
export function checkOutcomesUnchanged(before: Outcomes, after: Outcomes, discarded: readonly number[] = []): void {
  for (let at = 0; at < before.slots.length / slotBytes; at += 1) {
    if (!hasEnded(slotStateAt(before.slots, at))) continue;
    if (!hasSameBytes(at, before, after))
      assertSame('P2', `step ${at}, which had ended,`, readSlot(after.slots, at), readSlot(before.slots, at));
    if (before.kept.get(at) !== after.kept.get(at) && !discarded.includes(at))
      throw new Violation('P2', `step ${at}: its kept text changed`);
  }
}

export function hasSameBytes(at: number, before: Outcomes, after: Outcomes): boolean {
  for (let byte = at * slotBytes; byte < (at + 1) * slotBytes; byte += 1) {
    if (before.slots[byte] !== after.slots[byte]) return false;
  }
  return true;
}
