// Maps a state slot (the stored state of one task) to the field of the run's Redis hash in which its result or failure
// is retained, and back. A field has the form `step:member`.
import {
  enclosingMapOf,
  isInnerMap,
  owningMap,
  stepMemberOfSlot,
  slotIndexWithin,
  type ExpandedMaps,
  type StepMember,
} from './expanded-map.ts';

/**
 * Returns the `step` and `member` in the name of a slot's field. A slot in a nested map uses its own index as `step`
 * and 0 as `member`, like a slot outside maps.
 */
export function retainedFieldParts(maps: ExpandedMaps, slot: number): StepMember {
  return isInnerMap(maps, enclosingMapOf(maps, slot) ?? -1) ? { step: slot, member: 0 } : stepMemberOfSlot(maps, slot);
}

/** The format must not change, because workers read these fields too (`core/celery/values/list-parts.ts`). */
export function retainedField(maps: ExpandedMaps, slot: number): string {
  const { step, member } = retainedFieldParts(maps, slot);
  return `${step}:${member}`;
}

/** Inverse of `retainedField`. */
export function slotOfField(maps: ExpandedMaps, field: string): number {
  const [step = 0, member = 0] = field.split(':').map(Number);
  return slotIndexWithin(owningMap(maps, step), { step, member });
}
