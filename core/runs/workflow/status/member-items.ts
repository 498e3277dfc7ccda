// Lists the items that one member of a map processes (one item, or a chunk or batch), so that users can see which input
// a task failed on.
import { readableJson } from '#core/base/plain-text.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { type MapStep, type PlanStep, itemMapOf } from '#core/runs/canvas/plan.ts';
import type { MapItemView } from '#core/resources/queue-contents/workflow-task.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { nthIn } from '../state/map-instance.ts';
import { itemIndexes } from '../state/item-groups.ts';
import { slotOf } from '../state/layout.ts';
import { requireText } from '../state/unfetched-texts.ts';
import { itemsOfMap } from '../values/value.ts';

type View = Pick<RunView, 'plan' | 'state'>;

/** A step within a map, for one of its members. */
export interface InMap {
  readonly step: PlanStep;
  readonly member: number;
}

/** Returns the items of a member with their values, each truncated to `maxCharacters`. Throws as `itemsOfMap` does. */
export function itemsWithValues(view: View, { step, member }: InMap, maxCharacters: number): readonly MapItemView[] {
  const { plan, state } = view;
  const map = itemMapOf(plan, step);
  if (map === undefined) return [];
  const items = itemsOfMap(plan, state, map, member);
  const indexes = indexesOf(view, map, member, items.count);
  // The range of a group that a client sent only numbers its members, so it has no values to show.
  if (plan.sent !== undefined && map.over.from === 'Range') return indexes.map((index) => ({ index }));
  return indexes.map((index) => {
    const text = neutralizeReferences(requireText(items.item(index)));
    return { index, value: readableJson(text, maxCharacters) };
  });
}

/**
 * Returns the item indexes of a member as far as the state slots determine them. The length of the last chunk is known
 * only from the list, so only its first item is returned.
 */
export function itemsWithoutValues(view: View, { step, member }: InMap): readonly MapItemView[] {
  const { plan, state } = view;
  const map = itemMapOf(plan, step);
  if (map === undefined) return [];
  const expanded = state.maps.get(slotOf(plan, state.maps, map.index, member));
  const minCount = ((expanded?.count ?? 1) - 1) * (map.chunk ?? 1) + 1;
  return indexesOf(view, map, member, minCount).map((index) => ({ index }));
}

function indexesOf({ plan, state }: View, map: MapStep, member: number, count: number): readonly number[] {
  const expanded = state.maps.get(slotOf(plan, state.maps, map.index, member));
  return itemIndexes(map, expanded, nthIn(plan, state.maps, { step: map.index, member }), count);
}
