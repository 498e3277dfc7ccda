// Navigates the expanded maps of a run, which may be nested. It finds the instance of a map that belongs to a member,
// and converts between a member's number and its position in each enclosing map.
import { membersOf } from '#core/runs/canvas/members.ts';
import { stepAt, type Plan } from '#core/runs/canvas/plan.ts';
import { memberOffset, type ExpandedMap, type ExpandedMaps, type StepMember } from './expanded-map.ts';

/** One expansion of a map step. An inner map has one instance for each member of the enclosing map. */
export interface MapInstance extends ExpandedMap {
  readonly step: number;
  readonly slot: number;
  /** Its `nth` member has the number `first + nth × stride`. For an outermost map these are 0 and 1. */
  readonly first: number;
  readonly stride: number;
}

/**
 * Returns the instance of this map step for a member, which may be a member of any step inside the map or next to it.
 */
export function mapInstanceAt(plan: Plan, maps: ExpandedMaps, { step, member }: StepMember): MapInstance | undefined {
  const { map } = stepAt(plan, step);
  if (map === -1) return instanceIn(maps, step, { slot: step, first: 0, stride: 1 });
  const outer = mapInstanceAt(plan, maps, { step: map, member });
  return outer === undefined || outer.count === 0 ? undefined : innerOf(maps, step, outer, nthOf(outer, member));
}

/** Returns all instances of this map step, in the order of the items of the enclosing maps. */
export function mapInstancesOf(plan: Plan, maps: ExpandedMaps, step: number): readonly MapInstance[] {
  const { map } = stepAt(plan, step);
  const found = map === -1 ? [mapInstanceAt(plan, maps, { step, member: 0 })] : [];
  for (const outer of map === -1 ? [] : mapInstancesOf(plan, maps, map))
    for (let nth = 0; nth < outer.count; nth += 1) found.push(innerOf(maps, step, outer, nth));
  return found.filter((each) => each !== undefined);
}

function innerOf(maps: ExpandedMaps, step: number, outer: MapInstance, nth: number): MapInstance | undefined {
  const slot = step + memberOffset(outer.step, outer, nth);
  return instanceIn(maps, step, { slot, first: memberAt(outer, nth), stride: outer.stride * outer.count });
}

function instanceIn(
  maps: ExpandedMaps,
  step: number,
  { slot, first, stride }: Pick<MapInstance, 'slot' | 'first' | 'stride'>,
): MapInstance | undefined {
  const expanded = maps.get(slot);
  if (expanded === undefined) return undefined;
  return { base: expanded.base, count: expanded.count, width: expanded.width, step, slot, first, stride };
}

export function memberAt({ first, stride }: MapInstance, nth: number): number {
  return first + nth * stride;
}

/** Inverse of `memberAt`. It also accepts the number of a member of an inner map. */
export function nthOf({ stride, count }: MapInstance, member: number): number {
  return Math.floor(member / stride) % count;
}

/** The position of a member in the map of this step: the index of its item, or of its chunk. */
export function nthIn(plan: Plan, maps: ExpandedMaps, map: StepMember): number {
  const instance = mapInstanceAt(plan, maps, map);
  return instance === undefined ? map.member : nthOf(instance, map.member);
}

export interface Members {
  readonly count: number;
  readonly at: (nth: number) => StepMember;
}

/**
 * Returns the direct members of an element. A map has its `each` once for every member, and none before it is expanded.
 */
export function membersAt(plan: Plan, maps: ExpandedMaps, element: StepMember): Members {
  const step = stepAt(plan, element.step);
  if (step.kind !== 'Map') {
    const steps = membersOf(step);
    return { count: steps.length, at: (nth) => ({ step: steps[nth] ?? -1, member: element.member }) };
  }
  const { count = 0, first = 0, stride = 1 } = mapInstanceAt(plan, maps, element) ?? {};
  return { count, at: (nth) => ({ step: step.each, member: first + nth * stride }) };
}

/** Returns the position of a member in each map that encloses its step, the outermost first. */
export function positionsOf(plan: Plan, maps: ExpandedMaps, { step, member }: StepMember): readonly number[] {
  const map = { step: stepAt(plan, step).map, member };
  return map.step === -1 ? [] : [...positionsOf(plan, maps, map), nthIn(plan, maps, map)];
}

/** Inverse of `positionsOf`. Undefined if the step has no such member. */
export function memberOf(
  plan: Plan,
  maps: ExpandedMaps,
  step: number,
  positions: readonly number[],
): number | undefined {
  const { map } = stepAt(plan, step);
  const nth = positions.at(-1);
  if (map === -1 || nth === undefined) return map === -1 && nth === undefined ? 0 : undefined;
  const member = memberOf(plan, maps, map, positions.slice(0, -1));
  const instance = member === undefined ? undefined : mapInstanceAt(plan, maps, { step: map, member });
  return instance !== undefined && nth < instance.count ? memberAt(instance, nth) : undefined;
}
