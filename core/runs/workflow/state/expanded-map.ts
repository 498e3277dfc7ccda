// The layout of map members in a run's array of state slots (the stored state of each task). A map's size may be known
// only at run time, so its members get their slots when it is expanded, after all existing ones. This file converts
// between a slot index and a step and member.

/**
 * Where the members of an expanded map have their state slots: from slot `base` on, `width` slots for each member. The
 * steps of the map's `each` are numbered right after the map. Its `nth` member has step `s` in slot `base + nth × width
 * + s − (map + 1)`. The steps inside an inner map do not use these slots: that map gets its own when it is expanded,
 * once for each member of the outer one.
 */
export interface ExpandedMap {
  readonly base: number;
  /** Number of members. */
  readonly count: number;
  /** Number of steps within the map's `each`, handlers included. At least 1. */
  readonly width: number;
  /** Which items each member has (`item-groups.ts`). If absent, they follow the order of the list. */
  readonly groups?: string;
}

/**
 * Keyed by the state slot of the map, which is its step unless it is an inner map. An index is cached for each
 * instance, so copy it to add a map.
 */
export type ExpandedMaps = ReadonlyMap<number, ExpandedMap>;

/**
 * The step and member that a state slot belongs to. `member` is 0 for a step outside maps. In an inner map it is
 * `outer + outerCount × inner`, and so on for deeper ones. So it does not depend on the order in which maps are
 * expanded, and it also determines the member of each enclosing map.
 */
export interface StepMember {
  readonly step: number;
  readonly member: number;
}

/** The outermost expanded map whose `each` contains a step. */
export interface OwningMap {
  readonly map: number;
  readonly expanded: ExpandedMap;
}

interface MapIndex {
  readonly size: number;
  /** The state slots of the maps in the order of their bases, and these bases. */
  readonly slots: readonly number[];
  readonly bases: readonly number[];
  readonly outermost: readonly OwningMap[];
  /** The state slot after those of all members. */
  readonly end: number;
}

const indexes = new WeakMap<ExpandedMaps, MapIndex>();

function indexOf(maps: ExpandedMaps): MapIndex {
  const known = indexes.get(maps);
  if (known?.size === maps.size) return known;
  const baseOf = (slot: number): number => maps.get(slot)?.base ?? 0;
  // An empty map shares its base with the next one, which has to come last.
  const slots = [...maps.keys()].sort(
    (one, other) => baseOf(one) - baseOf(other) || endOf(maps.get(one)) - endOf(maps.get(other)),
  );
  const bases = slots.map(baseOf);
  const outermost: OwningMap[] = [];
  let end = 0;
  maps.forEach((expanded, map) => {
    end = Math.max(end, endOf(expanded));
    if (map < (bases[0] ?? 0)) outermost.push({ map, expanded });
  });
  const index = { size: maps.size, slots, bases, outermost, end };
  indexes.set(maps, index);
  return index;
}

/**
 * Adds maps whose members follow all existing state slots, in this order. It extends the index, because sorting
 * thousands of inner maps anew for each expansion would take longer than the rest of the pass.
 */
export function withAppendedMaps(before: ExpandedMaps, added: ExpandedMaps): ExpandedMaps {
  const maps = new Map(before);
  for (const [slot, expanded] of added) maps.set(slot, expanded);
  if (before.size === 0 || maps.size < before.size + added.size) return maps;
  const { slots, bases, outermost, end } = indexOf(before);
  const all = [...added].map(([map, expanded]) => ({ map, expanded }));
  indexes.set(maps, {
    size: maps.size,
    slots: slots.concat(all.map(({ map }) => map)),
    bases: bases.concat(all.map(({ expanded }) => expanded.base)),
    outermost: outermost.concat(all.filter(({ map }) => map < (bases[0] ?? 0))),
    end: Math.max(end, endOf(all.at(-1)?.expanded)),
  });
  return maps;
}

/** The state slot after those of a map's members. */
export function endOf(expanded: ExpandedMap | undefined): number {
  return expanded === undefined ? 0 : expanded.base + expanded.count * expanded.width;
}

/** The state slot after those of all members. 0 if no map is expanded. */
export function endOfMaps(maps: ExpandedMaps): number {
  return maps.size === 0 ? 0 : indexOf(maps).end;
}

/** The state slots of all maps. Each comes after the map that contains it. */
export function mapsInOrder(maps: ExpandedMaps): readonly number[] {
  return indexOf(maps).slots;
}

export function hasInnerMaps(maps: ExpandedMaps): boolean {
  return maps.size > 1 && indexOf(maps).outermost.length < maps.size;
}

/** The state slot of the map to whose members a slot belongs. Undefined for a slot outside of every expanded map. */
export function enclosingMapOf(maps: ExpandedMaps, at: number): number | undefined {
  if (maps.size === 0) return undefined;
  const { slots, bases } = indexOf(maps);
  let from = 0;
  let to = bases.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((bases[middle] ?? 0) <= at) from = middle + 1;
    else to = middle;
  }
  const enclosing = slots[from - 1];
  // Members always come after their map. A corrupt checkpoint that says otherwise must not cause an endless loop.
  return enclosing !== undefined && enclosing < at && at < endOf(maps.get(enclosing)) ? enclosing : undefined;
}

/** Whether the map in this state slot is in the `each` of another one. */
export function isInnerMap(maps: ExpandedMaps, slot: number): boolean {
  return hasInnerMaps(maps) && enclosingMapOf(maps, slot) !== undefined;
}

/** The state slots of these maps and of all expanded maps within them. */
export function mapsWithin(maps: ExpandedMaps, outer: Iterable<number>): ReadonlySet<number> {
  const found = new Set(outer);
  if (!hasInnerMaps(maps)) return found;
  for (const slot of mapsInOrder(maps)) if (found.has(enclosingMapOf(maps, slot) ?? -1)) found.add(slot);
  return found;
}

export function owningMap(maps: ExpandedMaps, step: number): OwningMap | undefined {
  return indexOf(maps).outermost.find(({ map, expanded }) => step > map && step <= map + expanded.width);
}

/** The number to add to the index of a step within a map's `each` to get its state slot for the `nth` member. */
export function memberOffset(map: number, { base, width }: ExpandedMap, nth: number): number {
  return base + nth * width - (map + 1);
}

/** Outside of maps, a step's state slot has the number of the step. Not for steps of inner maps: see `slotOf`. */
export function slotIndexWithin(owner: OwningMap | undefined, { step, member }: StepMember): number {
  return owner === undefined ? step : step + memberOffset(owner.map, owner.expanded, member);
}

/** Inverse of `slotOf`. A state slot outside of every expanded map belongs to the step of the same number. */
export function stepMemberOfSlot(maps: ExpandedMaps, at: number): StepMember {
  const { step, member } = locate(maps, at);
  return { step, member };
}

/** `stride` is the product of the member counts of the enclosing maps. */
function locate(maps: ExpandedMaps, at: number): StepMember & { readonly stride: number } {
  const enclosing = enclosingMapOf(maps, at);
  const expanded = enclosing === undefined ? undefined : maps.get(enclosing);
  if (enclosing === undefined || expanded === undefined) return { step: at, member: 0, stride: 1 };
  const { base, count, width } = expanded;
  const { step, member, stride } = locate(maps, enclosing);
  const offset = at - base;
  return {
    step: step + 1 + (offset % width),
    member: member + Math.floor(offset / width) * stride,
    stride: stride * count,
  };
}

/**
 * Whether a state slot belongs to the same member in both layouts. After data loss, a map may have been expanded twice,
 * differently.
 */
export function isSameMember(at: number, here: ExpandedMaps, there: ExpandedMaps): boolean {
  const enclosing = enclosingMapOf(there, at);
  if (enclosing === undefined) return enclosingMapOf(here, at) === undefined;
  const one = here.get(enclosing);
  const other = there.get(enclosing);
  return isLaidOutAlike(one, other) && isSameMember(enclosing, here, there);
}

function isLaidOutAlike(one: ExpandedMap | undefined, other: ExpandedMap | undefined): boolean {
  return one?.base === other?.base && one?.count === other?.count && one?.groups === other?.groups;
}

/** Copies only the fields of `ExpandedMap` from an object. */
export function expandedOf({ base, count, width, groups }: ExpandedMap): ExpandedMap {
  return groups === undefined ? { base, count, width } : { base, count, width, groups };
}
