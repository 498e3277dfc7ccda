// The data flow of a run: computes the value of a finished element, the input of a step, and the items of a map, from
// the task results that the run retains. Values are handled as JSON text, so that numbers stay exactly as written.
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { namedListOf, stepAt, type MapStep, type NamedValue, type Plan, type PlanStep } from '#core/canvas/plan.ts';
import { mayAddToChord, withoutAdded } from './added-members.ts';
import { BoundedList } from './bounded-list.ts';
import {
  itemsInMember,
  itemsOfLists,
  itemsOfMembers,
  itemsOfText,
  writtenItems,
  type ItemLocator,
  type Items,
  type MapInput,
} from '../state/items.ts';
import { begunMapAt, nthIn } from '../state/begun-map.ts';
import { groupingOf } from '../state/item-groups.ts';
import { slotOf } from '../state/layout.ts';
import { textOf, type Found } from '../state/left-texts.ts';
import { keptSourceOf } from './kept-source.ts';
import { RangedList } from './ranged-list.ts';
import { areCounted, countItems } from './list-counts.ts';
import { madeInputOf, madeItemsOf, madeListOf, type MadeList } from './made-list.ts';
import { PartCutter, partsOf } from './member-stretches.ts';
import type { RunState } from '../state/run-state.ts';
import { slotStateAt } from '../state/slots.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { ResultLost } from '../state/value-errors.ts';
import { foundField } from './named-field.ts';
import { hasValue, isBroken } from './whole.ts';

/**
 * Returns the value of a finished element: a task's result as it was stored, a chain's last value, the value of a
 * chord's body, or a group's or map's list in the order and nesting of the spec. An element that was passed over has
 * its input as value, and a `Continued` one has null. Throws `ResultLost`, `ResultTooLarge`, `TextsLeft`.
 */
export function valueOf(plan: Plan, state: RunState, at: StepMember): JsonText {
  return textOf(foundValue(plan, state, at));
}

/**
 * Returns the input of an element, or undefined if it has none, in which case nothing is prepended to its arguments.
 * Throws as `valueOf` does.
 */
export function inputOf(plan: Plan, state: RunState, at: StepMember): JsonText | undefined {
  const found = foundInput(plan, state, at);
  if (found === undefined) return undefined;
  const { input } = stepAt(plan, at.step);
  const isOfMember = input.from === 'Step' && mayAddToChord(plan, stepAt(plan, input.step));
  return isOfMember ? withoutAdded(textOf(found)) : textOf(found);
}

/** Resolves a `$result` reference that the step `by` contains. Throws as `valueOf` does, and `NoSuchField`. */
export function namedValueOf(plan: Plan, state: RunState, named: NamedValue, by: StepMember): JsonText {
  return textOf(foundNamed(plan, state, named, by));
}

function foundNamed(plan: Plan, state: RunState, named: NamedValue, by: StepMember): Found {
  const at = { step: named.step, member: by.member };
  if (named.field === undefined) return foundValue(plan, state, at);
  return foundField({ plan, state, named, by }, () => foundValue(plan, state, at));
}

function foundValue(plan: Plan, state: RunState, at: StepMember): Found {
  const step = stepAt(plan, at.step);
  const slot = slotOf(plan, state.maps, at.step, at.member);
  const own = slotStateAt(state.slots, slot);
  if (own === 'PassedOver') return foundInput(plan, state, at) ?? nullText;
  if (own === 'Continued' || isBroken(plan, state, step, at.member)) return nullText;
  return step.kind === 'Task' ? keptText(state, step, { slot, member: at.member }) : ownValue(plan, state, at);
}

function keptText(state: RunState, step: PlanStep, { slot, member }: { slot: number; member: number }): Found {
  const kept = state.kept.get(slot);
  if (kept === undefined) throw new ResultLost(step, member);
  return typeof kept === 'number' ? { slots: [slot], length: kept } : kept;
}

/** The value of a composite: the list of its members' values, or the value of the member that it ends with. */
function ownValue(plan: Plan, state: RunState, at: StepMember): Found {
  const step = stepAt(plan, at.step);
  if (step.kind === 'Chord') return foundValue(plan, state, { step: step.body, member: at.member });
  if (step.kind !== 'Chain') return listOf(plan, state, madeListOf(plan, state, at));
  const last = step.members.at(-1);
  if (last !== undefined) return foundValue(plan, state, { step: last, member: at.member });
  return foundInput(plan, state, at) ?? nullText;
}

function foundInput(plan: Plan, state: RunState, at: StepMember): Found | undefined {
  const { input } = stepAt(plan, at.step);
  switch (input.from) {
    case 'Nothing':
    case 'Failure':
      return undefined;
    case 'Step':
      return foundValue(plan, state, { step: input.step, member: at.member });
    case 'Steps':
    case 'Header':
      return listOf(plan, state, madeInputOf(plan, state, at));
    case 'Item':
      return itemsOfMap(plan, state, mapAt(plan, input.map), at.member).item(
        nthIn(plan, state.maps, { step: input.map, member: at.member }),
      );
  }
}

export function mapAt(plan: Plan, index: number): MapStep {
  const map = stepAt(plan, index);
  if (map.kind !== 'Map') throw new RangeError(`step ${index} is not a map`);
  return map;
}

function listOf(plan: Plan, state: RunState, made: MadeList | undefined): Found {
  if (made === undefined) throw new RangeError('a list was asked for of what is none');
  const bounded = new BoundedList(state, made.path);
  const ranged = state.isByReference === true ? new RangedList(bounded, state.maps, made) : undefined;
  const list = ranged ?? bounded;
  const cutter = new PartCutter();
  for (const part of partsOf(made)) {
    const kept = ranged && keptSourceOf(plan, state, made.at(part.nth));
    if (kept !== undefined) {
      ranged?.addKept(kept.slot, kept.length, part.only);
      continue;
    }
    const value = listedValue(plan, state, made.at(part.nth));
    const text = made.isFlattened ? cutter.cut(value, part) : value;
    if (text !== '') list.add(text);
  }
  return list.found();
}

/** The value of an element within a list. If it was passed over that is null, because it has no result of its own. */
function listedValue(plan: Plan, state: RunState, at: StepMember): Found {
  const own = slotStateAt(state.slots, slotOf(plan, state.maps, at.step, at.member));
  if (own === 'Continued') return nullsOf(plan, state, at);
  return own === 'PassedOver' ? nullText : foundValue(plan, state, at);
}

/** What a failed member leaves in a list. A chunk or batch leaves one null for each of its items. */
function nullsOf(plan: Plan, state: RunState, { step, member }: StepMember): JsonText {
  const map = plan.steps[stepAt(plan, step).parent];
  if (map?.kind !== 'Map' || map.chunk === undefined) return nullText;
  return `[${new Array<JsonText>(itemsOfMember(plan, state, map, member)).fill(nullText).join(', ')}]` as JsonText;
}

/** The number of items in a chunk or batch. Only the last one needs the list, and throws as `itemsOfMap` does. */
export function itemsOfMember(plan: Plan, state: RunState, map: MapStep, member: number): number {
  const at = { step: map.index, member };
  const nth = nthIn(plan, state.maps, at);
  const grouping = groupingOf(map, state.maps.get(slotOf(plan, state.maps, map.index, member)));
  if (grouping !== undefined) return grouping.sizeOf(nth);
  const isLast = nth + 1 === begunMapAt(plan, state.maps, at)?.count;
  return isLast ? itemsInMember(map, itemsOfMap(plan, state, map, member), nth) : (map.chunk ?? 1);
}

/**
 * Returns the items of a map, given a member of it or of the enclosing map. They are located only once. Throws
 * `NotAList`, `ResultLost`, `ResultTooLarge`, `TextsLeft`.
 */
export function itemsOfMap(plan: Plan, state: RunState, map: MapStep, member: number): Items {
  const slot = slotOf(plan, state.maps, map.index, member);
  const locator = state.items.get(slot) ?? locateItems(plan, state, map, { slot, member });
  state.items.set(slot, locator);
  const at = { step: map.index, member };
  const named = namedListOf(map);
  let made: MadeList | undefined;
  const input: MapInput = {
    text: () => (named === undefined ? foundInput(plan, state, at) : foundNamed(plan, state, named, at)),
    member: (index) => {
      made ??= madeItemsOf(plan, state, at);
      if (made === undefined) throw new RangeError(`${map.path}: what came in was made of no others`);
      return listedValue(plan, state, made.at(index));
    },
  };
  return { count: locator.count, item: (index) => locator.item(index, input) };
}

function locateItems(
  plan: Plan,
  state: RunState,
  map: MapStep,
  { slot, member }: { slot: number; member: number },
): ItemLocator {
  if (map.over.from !== 'Input') return writtenItems(map);
  const at = { step: map.index, member };
  const { named } = map.over;
  if (named !== undefined && !hasValue(plan, state, { step: named.step, member })) return itemsOfText(map, nullText);
  const made = madeItemsOf(plan, state, at);
  if (made === undefined) return itemsOfText(map, textOfItems(plan, state, map, member));
  // This list is never built as a whole, so it may exceed the size of a message. But each of its values must be
  // available.
  const wide = { ...state, listCharacters: limits.itemsBytes };
  const list = new BoundedList(state.hasValueStore === true ? { listCharacters: Infinity } : wide, made.path);
  const isKnown = made.isFlattened && areCounted(state.items, slot);
  for (let index = 0; !isKnown && index < made.count; index += 1) list.add(listedValue(plan, wide, made.at(index)));
  if (!made.isFlattened) return itemsOfMembers(map, made.count);
  const counts = countItems(
    state.items,
    { slot, path: map.path },
    {
      count: made.count,
      at: (index) => listedValue(plan, state, made.at(index)),
    },
  );
  return itemsOfLists(map, counts, made.grouping);
}

function textOfItems(plan: Plan, state: RunState, map: MapStep, member: number): JsonText | undefined {
  const [named, at] = [namedListOf(map), { step: map.index, member }];
  return named === undefined ? inputOf(plan, state, at) : namedValueOf(plan, state, named, at);
}
