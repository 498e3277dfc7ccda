// In a map with `chunk` or `batch`, one task (a member) processes several items. With `cache`, only some of those items
// may have a cached result. So the items are grouped by the result of their cache lookup, and each group fills members
// of its own. A member is then either entirely cached or entirely new. This file assigns the items to the members.
import { decodeBase64Url, encodeBase64Url } from '#core/base/base64-bytes.ts';
import { limits } from '#core/base/limits.ts';
import { VarintWriter, VarintReader, UnpackError } from '#core/base/varint.ts';
import type { MapStep } from '#core/runs/canvas/plan.ts';
import type { ExpandedMap } from './expanded-map.ts';
import { packCodes, unpackCodes } from './packed-codes.ts';

/**
 * The result of an item's cache lookup when its map was expanded. The groups fill members in this order. The numbers
 * must never change, because live runs have them.
 */
export const itemGroups = {
  /** Only in runs of formats up to 9: one cache entry had the results of the item's whole chunk or batch. */
  InCachedCall: 0,
  Cached: 1,
  New: 2,
  /** An equal item is new, or is being computed already. */
  Repeated: 3,
} as const;

export const groupCount = Object.keys(itemGroups).length;

/** Encodes the group of each item for `ExpandedMap.groups`. Returns undefined if all are in the same group. */
export function encodeGroups(groups: Uint16Array): string | undefined {
  return groups.every((group) => group === groups[0]) ? undefined : packedGroups(groups);
}

/**
 * Encodes groups that leave `items` items in their order. With them, the length of the last member is known without the
 * list.
 */
export function groupsInOrder(items: number): string {
  return packedGroups(new Uint16Array(items).fill(itemGroups.New));
}

function packedGroups(groups: Uint16Array): string {
  const numbers = new VarintWriter();
  packCodes(numbers, groups);
  return encodeBase64Url(numbers.bytes);
}

/** Throws `UnpackError`. */
export function decodeGroups(text: string): Uint16Array {
  const bytes = decodeBase64Url(text);
  if (bytes === undefined) throw new UnpackError('the item groups of a map are not valid base64url');
  return unpackCodes(new VarintReader(bytes), limits.mapItems, groupCount - 1);
}

/**
 * A range of items that are adjacent both in the list and in a member: `count` items of the `nth` member, starting at
 * its item `from`.
 */
export interface ItemRange {
  readonly nth: number;
  readonly from: number;
  readonly count: number;
}

/** Which items each member of a map has. */
export class Grouping {
  /** The indexes of the items, member after member. */
  readonly #order: Uint32Array;
  /** For each item, its position in `#order`, and its member. */
  readonly #positions: Uint32Array;
  readonly #members: Uint32Array;
  /** Where each member begins in `#order`. */
  readonly #starts: number[] = [];
  /** The members that are not full, at most one of each group, and how many items they lack. */
  readonly shortMembers: { readonly nth: number; readonly lacking: number }[] = [];

  constructor(groups: Uint16Array, chunk: number) {
    this.#order = new Uint32Array(groups.length);
    this.#positions = new Uint32Array(groups.length);
    this.#members = new Uint32Array(groups.length);
    let position = 0;
    for (let group = 0; group < groupCount; group += 1) {
      const first = position;
      for (let item = groups.indexOf(group); item !== -1; item = groups.indexOf(group, item + 1)) {
        if ((position - first) % chunk === 0) this.#starts.push(position);
        this.#order[position] = item;
        this.#positions[item] = position;
        this.#members[item] = this.#starts.length - 1;
        position += 1;
      }
      const remainder = (position - first) % chunk;
      if (remainder > 0) this.shortMembers.push({ nth: this.#starts.length - 1, lacking: chunk - remainder });
    }
  }

  /** The number of members. */
  get count(): number {
    return this.#starts.length;
  }

  /** The indexes of a member's items, in ascending order. */
  itemsOf(nth: number): readonly number[] {
    return [...this.#order.subarray(this.#starts[nth] ?? this.#order.length, this.#starts[nth + 1])];
  }

  sizeOf(nth: number): number {
    return (this.#starts[nth + 1] ?? this.#order.length) - (this.#starts[nth] ?? this.#order.length);
  }

  /** The position of an item in the concatenated lists of all members. */
  positionOf(item: number): number {
    return this.#positions[item] ?? this.#order.length;
  }

  /** All items in the order of the list. */
  *ranges(): Generator<ItemRange> {
    for (let first = 0, item = 1; first < this.#order.length; item += 1) {
      const nth = this.#members[first] ?? 0;
      if (this.#members[item] === nth) continue;
      yield { nth, from: this.positionOf(first) - (this.#starts[nth] ?? 0), count: item - first };
      first = item;
    }
  }
}

const groupingsByMap = new WeakMap<ExpandedMap, Grouping>();

/** Returns undefined for a map whose members have the items in the order of the list. */
export function groupingOf({ chunk = 1 }: MapStep, expanded: ExpandedMap | undefined): Grouping | undefined {
  if (expanded?.groups === undefined) return undefined;
  const grouping = groupingsByMap.get(expanded) ?? new Grouping(decodeGroups(expanded.groups), chunk);
  groupingsByMap.set(expanded, grouping);
  return grouping;
}

/**
 * The indexes of the items of the `nth` member, in ascending order. `expanded` is the map's entry in the run's `maps`.
 */
export function itemIndexes(
  map: MapStep,
  expanded: ExpandedMap | undefined,
  nth: number,
  itemCount: number,
): readonly number[] {
  const { chunk = 1 } = map;
  const length = Math.max(0, Math.min(chunk, itemCount - nth * chunk));
  return groupingOf(map, expanded)?.itemsOf(nth) ?? Array.from({ length }, (_, at) => nth * chunk + at);
}
