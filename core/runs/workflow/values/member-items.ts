import type { JsonText } from '#core/base/json-text.ts';
import type { MapStep } from '#core/runs/canvas/plan.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { nthIn } from '../state/map-instance.ts';
import { itemIndexes } from '../state/item-groups.ts';
import { textsOfItems } from '../state/items.ts';
import { slotOf } from '../state/layout.ts';
import { itemsOfMap } from './value.ts';

/**
 * Returns the JSON texts of the items that one member of a map with `chunk` or `batch` processes. Throws as
 * `itemsOfMap` does.
 */
export function itemTextsOf({ plan, state }: RunView, map: MapStep, member: number): readonly JsonText[] {
  const items = itemsOfMap(plan, state, map, member);
  const expanded = state.maps.get(slotOf(plan, state.maps, map.index, member));
  const nth = nthIn(plan, state.maps, { step: map.index, member });
  return textsOfItems(items, itemIndexes(map, expanded, nth, items.count));
}
