// Picks the results that can be evicted from the operator's memory as soon as they are recorded: the members of a long
// list, which will probably be passed on by reference.
import { limits } from '#core/base/limits.ts';
import { joinsOf } from '#core/runs/canvas/joins.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { hasInlineValue } from '#core/celery/values/inline-value.ts';
import { hasReference } from '#core/celery/values/large-value.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { slotCount } from '#core/runs/workflow/state/layout.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';

/** Shorter results are not worth evicting. */
const minLength = 16 * 1024;

/**
 * Selects the records whose lists will probably be passed by reference, so that the operator never reads their texts
 * again.
 */
export function partsOfLongLists(plan: Plan, state: RunState, records: readonly SlotRecord[]): readonly SlotRecord[] {
  if (state.hasValueStore !== true) return [];
  const threshold = Math.max(minLength, (state.listCharacters ?? limits.listBytes) / slotCount(plan, state.maps));
  const isJoined = (at: number): boolean => joinsOf(plan).get(stepMemberOfSlot(state.maps, at).step)?.isWhole === true;
  const isLong = (keep: string): boolean => keep.length > threshold || (hasReference(keep) && !hasInlineValue(keep));
  return records.filter(({ at, keep = '' }) => isLong(keep) && isJoined(at));
}
