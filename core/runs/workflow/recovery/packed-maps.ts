// Serializes the layout of a run's expanded maps (where their members have their state slots, which store each task's
// state) for the checkpoint, the copy of the run's state in a Workflow's status.
import { decodeBase64Url, encodeBase64Url } from '#core/base/base64-bytes.ts';
import { UnpackError, type VarintWriter, type VarintReader } from '#core/base/varint.ts';
import { endOf, mapsInOrder, type ExpandedMap, type ExpandedMaps } from '../state/expanded-map.ts';
import { decodeGroups } from '../state/item-groups.ts';

/** More state slots than any run has. A checkpoint that claims more is corrupt. */
export const maxCheckpointSlots = 2 ** 21;

/** Writes each map as four numbers. */
export function packMaps(numbers: VarintWriter, maps: ExpandedMaps): void {
  numbers.add(maps.size);
  for (const [slot, { base, count, width }] of maps) for (const each of [slot, base, count, width]) numbers.add(each);
}

export function unpackMaps(numbers: VarintReader): ExpandedMaps {
  const maps = new Map<number, ExpandedMap>();
  for (let remaining = numbers.take(maxCheckpointSlots); remaining > 0; remaining -= 1) {
    const slot = numbers.take(maxCheckpointSlots);
    maps.set(slot, {
      base: numbers.take(maxCheckpointSlots),
      count: numbers.take(maxCheckpointSlots),
      width: numbers.take(maxCheckpointSlots),
    });
  }
  return maps;
}

const backwards = 1;
const irregular = 2;
const flags = 4;
const emptyMap: ExpandedMap = { base: 0, count: 0, width: 0 };

/**
 * A more compact form for runs with inner maps, of which there may be thousands. Most take two bytes: the distance from
 * the state slot of the previous map, and the count. Only an irregular map also has base and width, because its members
 * do not follow those of the previous one, or have another width.
 */
export function packManyMaps(numbers: VarintWriter, maps: ExpandedMaps): void {
  numbers.add(maps.size);
  let lastSlot = 0;
  let last = emptyMap;
  for (const slot of mapsInOrder(maps)) {
    const map = maps.get(slot) ?? emptyMap;
    const isRegular = map.base === endOf(last) && map.width === last.width;
    numbers.add(Math.abs(slot - lastSlot) * flags + (slot < lastSlot ? backwards : 0) + (isRegular ? 0 : irregular));
    for (const each of isRegular ? [map.count] : [map.count, map.base, map.width]) numbers.add(each);
    lastSlot = slot;
    last = map;
  }
}

export function unpackManyMaps(numbers: VarintReader): ExpandedMaps {
  const maps = new Map<number, ExpandedMap>();
  let slot = 0;
  let last = emptyMap;
  for (let remaining = numbers.take(maxCheckpointSlots); remaining > 0; remaining -= 1) {
    const header = numbers.take(maxCheckpointSlots * flags);
    slot += Math.floor(header / flags) * ((header & backwards) === 0 ? 1 : -1);
    const count = numbers.take(maxCheckpointSlots);
    const [base, width] =
      (header & irregular) === 0
        ? [endOf(last), last.width]
        : [numbers.take(maxCheckpointSlots), numbers.take(maxCheckpointSlots)];
    last = { base, count, width };
    if (slot < 0 || endOf(last) > maxCheckpointSlots)
      throw new UnpackError(`map ${slot} is outside the range of state slots`);
    maps.set(slot, last);
  }
  return maps;
}

/** Writes the item groups of each map with their length, which is 0 for a map without groups. */
export function packGroups(numbers: VarintWriter, maps: ExpandedMaps): void {
  for (const slot of mapsInOrder(maps)) {
    const bytes = decodeBase64Url(maps.get(slot)?.groups ?? '') ?? [];
    numbers.add(bytes.length);
    for (const byte of bytes) numbers.bytes.push(byte);
  }
}

/** Adds the item groups to the maps from `unpackManyMaps`. */
export function unpackGroups(numbers: VarintReader, maps: ExpandedMaps): ExpandedMaps {
  const grouped = new Map(maps);
  for (const [slot, map] of maps) {
    const groups = encodeBase64Url(numbers.takeBytes(numbers.take()));
    if (groups !== '' && decodeGroups(groups).length > 0) grouped.set(slot, { ...map, groups });
  }
  return grouped;
}
