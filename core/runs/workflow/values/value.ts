// The data flow of a run: computes the value of a finished element, the input of a step, and the items of a map, from
// the task results that the run retains. Values are handled as JSON text, so that numbers stay exactly as written.
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import {
  namedListOf,
  stepAt,
  type MapStep,
  type NamedValue,
  type Plan,
  type PlanStep,
  isLoop,
} from '#core/runs/canvas/plan.ts';
import { itemCount } from '#core/celery/values/list-parts.ts';
import { referredAt, currentMemberOf, inputAt, previousTestOf } from '#core/runs/workflow/state/passes.ts';
import { mayAddToChord, withoutAdded } from './added-members.ts';
import { SizeLimitedList } from './size-limited-list.ts';
import {
  itemsInMember,
  itemsOfLists,
  itemsOfMembers,
  itemsOfText,
  literalItems,
  NotAList,
  type ItemLocator,
  type MapItems,
  type MapInput,
} from '../state/items.ts';
import { mapInstanceAt, nthIn } from '../state/map-instance.ts';
import { groupingOf } from '../state/item-groups.ts';
import { slotOf } from '../state/layout.ts';
import { requireText, TextsLeft, type TextOrUnfetched } from '../state/unfetched-texts.ts';
import { ReferenceList } from './reference-list.ts';
import { collectedInputOf, collectedItemsOf, collectedListOf, type CollectedList } from './collected-list.ts';
import { PartCutter, partsOf } from './list-parts.ts';
import type { RunState } from '../state/run-state.ts';
import { slotStateAt } from '../state/slots.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { ResultLost } from '../state/value-errors.ts';
import { resolveField } from './named-field.ts';
import { hasValue, hasToleratedFailure } from './completeness.ts';

/**
 * The lengths of the lists that were counted so far, by the state slot of their map. The key is the run's `items`, so
 * an entry lives as long as that cache.
 */
const counted = new WeakMap<RunState['items'], Map<number, number[]>>();

/**
 * Returns the value of a finished element: a task's result as it was stored, a chain's last value, the value of a
 * chord's body, or a group's or map's list in the order and nesting of the spec. An element that was passed over has
 * its input as value, and a `Continued` one has null. Throws `ResultLost`, `ResultTooLarge`, `TextsLeft`.
 */
export function valueOf(plan: Plan, state: RunState, at: StepMember): JsonText {
  return requireText(resolveValue(plan, state, at));
}

/**
 * Returns the input of an element, or undefined if it has none, in which case nothing is prepended to its arguments.
 * Throws as `valueOf` does.
 */
export function inputOf(plan: Plan, state: RunState, at: StepMember): JsonText | undefined {
  const found = resolveInput(plan, state, at);
  if (found === undefined) return undefined;
  const { input } = stepAt(plan, at.step);
  const isOfMember = input.from === 'Step' && mayAddToChord(plan, stepAt(plan, input.step));
  return isOfMember ? withoutAdded(requireText(found)) : requireText(found);
}

/** Resolves a `$result` reference that the step `by` contains. Throws as `valueOf` does, and `NoSuchField`. */
export function namedValueOf(plan: Plan, state: RunState, named: NamedValue, by: StepMember): JsonText {
  return requireText(resolveNamed(plan, state, named, by));
}

function resolveNamed(plan: Plan, state: RunState, named: NamedValue, by: StepMember): TextOrUnfetched {
  const at = referredAt(plan, state, named.step, by);
  if (at === undefined) return nullText;
  if (named.field === undefined) return resolveValue(plan, state, at);
  return resolveField({ plan, state, named, by: { step: by.step, member: at.member } }, () =>
    resolveValue(plan, state, at),
  );
}

function resolveValue(plan: Plan, state: RunState, at: StepMember): TextOrUnfetched {
  const step = stepAt(plan, at.step);
  const slot = slotOf(plan, state.maps, at.step, at.member);
  const own = slotStateAt(state.slots, slot);
  if (own === 'PassedOver') return resolveInput(plan, state, at) ?? nullText;
  if (own === 'Continued' || hasToleratedFailure(plan, state, step, at.member)) return nullText;
  const isLeaf = step.kind === 'Task' || step.kind === 'Wait' || step.kind === 'LoopTest';
  return isLeaf ? retainedResult(state, step, { slot, member: at.member }) : ownValue(plan, state, at);
}

function retainedResult(
  state: RunState,
  step: PlanStep,
  { slot, member }: { slot: number; member: number },
): TextOrUnfetched {
  const retained = state.kept.get(slot);
  if (retained === undefined) throw new ResultLost(step, member);
  return typeof retained === 'number' ? { slots: [slot], length: retained } : retained;
}

/** The value of a composite: the list of its members' values, or the value of the member that it ends with. */
function ownValue(plan: Plan, state: RunState, at: StepMember): TextOrUnfetched {
  const step = stepAt(plan, at.step);
  if (step.kind === 'Chord') return resolveValue(plan, state, { step: step.body, member: at.member });
  if (isLoop(step)) {
    const member = currentMemberOf(plan, state, at);
    return member === undefined ? nullText : resolveValue(plan, state, { step: step.each, member });
  }
  if (step.kind !== 'Chain') return listOf(plan, state, collectedListOf(plan, state, at));
  const last = step.members.at(-1);
  if (last !== undefined) return resolveValue(plan, state, { step: last, member: at.member });
  return resolveInput(plan, state, at) ?? nullText;
}

function resolveInput(plan: Plan, state: RunState, at: StepMember): TextOrUnfetched | undefined {
  const input = inputAt(plan, state.maps, at);
  switch (input.from) {
    case 'Nothing':
    case 'Failure':
      return undefined;
    case 'Step':
      return resolveValue(plan, state, { step: input.step, member: at.member });
    case 'Pass':
      return resolveValue(plan, state, previousTestOf(plan, state.maps, { step: input.loop, member: at.member }));
    case 'Steps':
    case 'Header':
      return listOf(plan, state, collectedInputOf(plan, state, at));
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

function listOf(plan: Plan, state: RunState, collected: CollectedList | undefined): TextOrUnfetched {
  if (collected === undefined) throw new RangeError('the element does not produce a list');
  const inline = new SizeLimitedList(state, collected.path);
  const byReference = state.isByReference === true ? new ReferenceList(inline, state.maps, collected) : undefined;
  const list = byReference ?? inline;
  const cutter = new PartCutter();
  for (const part of partsOf(collected)) {
    const retained = byReference && retainedSourceOf(plan, state, collected.at(part.nth));
    if (retained !== undefined) {
      byReference?.addRetained(retained.slot, retained.length, part.only);
      continue;
    }
    const value = listedValue(plan, state, collected.at(part.nth));
    const text = collected.isFlattened ? cutter.cut(value, part) : value;
    if (text !== '') list.add(text);
  }
  return list.build();
}

/** The value of an element within a list. If it was passed over that is null, because it has no result of its own. */
function listedValue(plan: Plan, state: RunState, at: StepMember): TextOrUnfetched {
  const own = slotStateAt(state.slots, slotOf(plan, state.maps, at.step, at.member));
  if (own === 'Continued') return nullsOf(plan, state, at);
  return own === 'PassedOver' ? nullText : resolveValue(plan, state, at);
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
  const isLast = nth + 1 === mapInstanceAt(plan, state.maps, at)?.count;
  return isLast ? itemsInMember(map, itemsOfMap(plan, state, map, member), nth) : (map.chunk ?? 1);
}

/**
 * Returns the items of a map, given a member of it or of the enclosing map. They are located only once. Throws
 * `NotAList`, `ResultLost`, `ResultTooLarge`, `TextsLeft`.
 */
export function itemsOfMap(plan: Plan, state: RunState, map: MapStep, member: number): MapItems {
  const slot = slotOf(plan, state.maps, map.index, member);
  const locator = state.items.get(slot) ?? locateItems(plan, state, map, { slot, member });
  state.items.set(slot, locator);
  const at = { step: map.index, member };
  const named = namedListOf(map);
  let collected: CollectedList | undefined;
  const input: MapInput = {
    text: () => (named === undefined ? resolveInput(plan, state, at) : resolveNamed(plan, state, named, at)),
    member: (index) => {
      collected ??= collectedItemsOf(plan, state, at);
      if (collected === undefined) throw new RangeError(`${map.path}: the input is not a list of member results`);
      return listedValue(plan, state, collected.at(index));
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
  if (map.over.from !== 'Input') return literalItems(map);
  const at = { step: map.index, member };
  const { named } = map.over;
  if (named !== undefined && !hasValue(plan, state, referredAt(plan, state, named.step, at)))
    return itemsOfText(map, nullText);
  const collected = collectedItemsOf(plan, state, at);
  if (collected === undefined) return itemsOfText(map, textOfItems(plan, state, map, member));
  // This list is never built as a whole, so it may exceed the size of a message. But each of its values must be
  // available.
  const wide = { ...state, listCharacters: limits.itemsBytes };
  const list = new SizeLimitedList(state.hasValueStore === true ? { listCharacters: Infinity } : wide, collected.path);
  const isKnown = collected.isFlattened && areCounted(state.items, slot);
  for (let index = 0; !isKnown && index < collected.count; index += 1)
    list.add(listedValue(plan, wide, collected.at(index)));
  if (!collected.isFlattened) return itemsOfMembers(map, collected.count);
  const counts = countItems(
    state.items,
    { slot, path: map.path },
    {
      count: collected.count,
      at: (index) => listedValue(plan, state, collected.at(index)),
    },
  );
  return itemsOfLists(map, counts, collected.grouping);
}

function textOfItems(plan: Plan, state: RunState, map: MapStep, member: number): JsonText | undefined {
  const named = namedListOf(map);
  const at = { step: map.index, member };
  return named === undefined ? inputOf(plan, state, at) : namedValueOf(plan, state, named, at);
}

/** Whether counting has begun for this map. If so, all its lists were found, and together they are not too long. */
function areCounted(known: RunState['items'], slot: number): boolean {
  return counted.get(known)?.has(slot) === true;
}

/**
 * Returns the number of items in each of the lists that a map with `chunk` or `batch` has returned. Together they may
 * not fit in memory, so lists in the store are fetched in portions, and a list that was counted is not read again.
 * Throws `TextsLeft`, `NotAList`.
 */
function countItems(
  known: RunState['items'],
  { slot: map, path }: { readonly slot: number; readonly path: string },
  lists: { readonly count: number; readonly at: (index: number) => TextOrUnfetched },
): readonly number[] {
  const byMap = counted.get(known) ?? new Map<number, number[]>();
  counted.set(known, byMap);
  const counts = byMap.get(map) ?? [];
  byMap.set(map, counts);
  const slots: number[] = [];
  let length = 0;
  for (let index = counts.length; index < lists.count && length < limits.fetchedBytes; index += 1) {
    const list = lists.at(index);
    if (typeof list !== 'string') {
      slots.push(...list.slots);
      length += list.length;
    } else if (slots.length === 0) counts.push(countOf(list, path));
  }
  if (slots.length > 0) throw new TextsLeft({ slots, length });
  return counts;
}

function countOf(list: string, path: string): number {
  const count = itemCount(list);
  if (count === undefined) throw new NotAList(`${path}: the input is not a list of lists`);
  return count;
}

/** A result that a run retains: its state slot and its approximate length. */
interface RetainedSource {
  readonly slot: number;
  readonly length: number;
}

/**
 * A long list of results is passed to a worker as references to the results that the run stores in Redis. Returns the
 * retained result that is, unchanged, the value of a finished element within such a list, without reading it. Undefined
 * if there is none.
 */
function retainedSourceOf(
  plan: Plan,
  state: RunState,
  { step: index, member }: StepMember,
): RetainedSource | undefined {
  for (let step = plan.steps[index]; step !== undefined;) {
    const slot = slotOf(plan, state.maps, step.index, member);
    const own = slotStateAt(state.slots, slot);
    if (own === 'PassedOver') step = step.index === index ? undefined : inputStep(plan, step);
    else if (own === 'Continued' || hasToleratedFailure(plan, state, step, member)) return undefined;
    else if (step.kind === 'Task') return sourceAt(state, slot);
    else step = lastStep(plan, step);
  }
  return undefined;
}

function sourceAt({ kept }: RunState, slot: number): RetainedSource | undefined {
  const text = kept.get(slot);
  return text === undefined ? undefined : { slot, length: typeof text === 'number' ? text : text.length };
}

function inputStep(plan: Plan, { input }: PlanStep): PlanStep | undefined {
  return input.from === 'Step' ? stepAt(plan, input.step) : undefined;
}

function lastStep(plan: Plan, step: PlanStep): PlanStep | undefined {
  if (step.kind === 'Chord') return stepAt(plan, step.body);
  return step.kind === 'Chain' ? plan.steps[step.members.at(-1) ?? -1] : undefined;
}
