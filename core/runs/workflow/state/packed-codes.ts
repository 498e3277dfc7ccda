// Compresses an array of small integers with few distinct values, using run lengths and bit-packed palettes.
// Checkpoints (copies of a run's state in its status) use it for the states of the tasks, and maps for the groups of
// their items.
import { VarintWriter, UnpackError, type VarintReader } from '#core/base/varint.ts';

/** Codes are packed in groups of this size. Equal ones are written once, mixed ones with a few bits each. */
const groupSize = 64;
const bitsOfByte = 8;

/** Adjacent groups with the same palette, written together. */
interface Segment {
  count: number;
  /**
   * The distinct codes here, in ascending order. If there are several, each code is written as its index in the
   * palette.
   */
  readonly palette: readonly number[];
  readonly from: number;
}

/**
 * How many of the most frequent codes go into palettes. All others are listed individually as exceptions. `packCodes`
 * tries each size and takes the shortest result.
 */
const paletteSizes = [1, 2, 4, 16] as const;

/**
 * Long sequences of equal codes take almost no space. Mixed ones take one bit each for two distinct values, two bits
 * for up to four, and so on. A rare one takes about two bytes.
 */
export function packCodes(numbers: VarintWriter, codes: Uint16Array): void {
  // Tables for all 65,536 codes would cost more than packing a small run.
  const tableSize = codes.reduce((max, code) => Math.max(max, code), 0) + 1;
  const frequent = byFrequency(codes, tableSize);
  const enough = paletteSizes.findIndex((kinds) => kinds >= frequent.length);
  const candidates = paletteSizes
    .slice(0, enough === -1 ? paletteSizes.length : enough + 1)
    .map((kinds) => packedWith(codes, frequent.slice(0, kinds), tableSize));
  const shortest = candidates.reduce((best, candidate) =>
    candidate.bytes.length < best.bytes.length ? candidate : best,
  );
  numbers.add(codes.length);
  for (const byte of shortest.bytes) numbers.bytes.push(byte);
}

function byFrequency(codes: Uint16Array, tableSize: number): readonly number[] {
  const counts = new Uint32Array(tableSize);
  const found: number[] = [];
  for (const code of codes) {
    const count = counts[code] ?? 0;
    if (count === 0) found.push(code);
    counts[code] = count + 1;
  }
  return found.sort((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0));
}

function packedWith(codes: Uint16Array, frequentCodes: readonly number[], tableSize: number): VarintWriter {
  const numbers = new VarintWriter();
  const isFrequent = new Uint8Array(tableSize);
  for (const code of frequentCodes) isFrequent[code] = 1;
  const layer = codes.slice();
  const others: number[] = [];
  for (const [at, code] of codes.entries()) {
    if (isFrequent[code] === 1) continue;
    layer[at] = frequentCodes[0] ?? 0;
    others.push(at);
  }
  for (const segment of segmentsOf(layer)) packSegment(numbers, layer, segment);
  let last = 0;
  for (const at of others) {
    numbers.add(at - last + 1);
    numbers.add(codes[at] ?? 0);
    last = at;
  }
  numbers.add(0);
  return numbers;
}

function* segmentsOf(codes: Uint16Array): Generator<Segment> {
  let current: Segment | undefined;
  for (let from = 0; from < codes.length; from += groupSize) {
    const count = Math.min(groupSize, codes.length - from);
    const palette = paletteOf(codes, from, count);
    if (current !== undefined && isSame(current.palette, palette)) current.count += count;
    else {
      if (current !== undefined) yield current;
      current = { from, count, palette };
    }
  }
  if (current !== undefined) yield current;
}

function paletteOf(codes: Uint16Array, from: number, count: number): readonly number[] {
  const found: number[] = [];
  let last: number | undefined;
  for (let at = from; at < from + count; at += 1) {
    const code = codes[at] ?? 0;
    if (code !== last && !found.includes(code)) found.push(code);
    last = code;
  }
  return found.sort((a, b) => a - b);
}

function isSame(one: readonly number[], other: readonly number[]): boolean {
  return one.length === other.length && one.every((code, at) => code === other[at]);
}

/**
 * Writes the length of a segment, the size of its palette, the palette and, if that has more than one code, the index
 * of each code in it.
 */
function packSegment(numbers: VarintWriter, codes: Uint16Array, { from, count, palette }: Segment): void {
  numbers.add(count);
  numbers.add(palette.length);
  for (const code of palette) numbers.add(code);
  const width = widthOf(palette.length);
  if (width === 0) return;
  let byte = 0;
  let filled = 0;
  for (let at = from; at < from + count; at += 1) {
    byte += palette.indexOf(codes[at] ?? 0) * 2 ** filled;
    filled += width;
    if (filled < bitsOfByte) continue;
    numbers.bytes.push(byte);
    byte = 0;
    filled = 0;
  }
  if (filled > 0) numbers.bytes.push(byte);
}

/** Bits for a position in a palette of this size: 0, 1, 2, 4 or 8, so that no position spans two bytes. */
function widthOf(kinds: number): number {
  if (kinds === 1) return 0;
  return kinds <= 2 ? 1 : kinds <= 4 ? 2 : kinds <= 16 ? 4 : bitsOfByte;
}

/** Reads what `packCodes` wrote. Throws `UnpackError` for more than `maxCount` codes, and for one above `maxCode`. */
export function unpackCodes(numbers: VarintReader, maxCount: number, maxCode: number): Uint16Array {
  const codes = new Uint16Array(numbers.take(maxCount));
  for (let at = 0; at < codes.length;) {
    const count = numbers.take(codes.length - at);
    const palette = Array.from({ length: numbers.take(groupSize) }, () => numbers.take(maxCode));
    if (count === 0 || palette.length === 0)
      throw new UnpackError(`invalid segment: ${count} codes with a palette of ${palette.length}`);
    unpackSegment(numbers, codes.subarray(at, at + count), palette);
    at += count;
  }
  let at = 0;
  for (let gap = numbers.take(codes.length); gap > 0; gap = numbers.take(codes.length - at)) {
    at += gap - 1;
    codes[at] = numbers.take(maxCode);
  }
  return codes;
}

function unpackSegment(numbers: VarintReader, codes: Uint16Array, palette: readonly number[]): void {
  const width = widthOf(palette.length);
  if (width === 0) {
    codes.fill(palette[0] ?? 0);
    return;
  }
  const bytes = numbers.takeBytes(Math.ceil((codes.length * width) / bitsOfByte));
  for (let at = 0; at < codes.length; at += 1) {
    const bit = at * width;
    const paletteIndex = Math.floor((bytes[Math.floor(bit / bitsOfByte)] ?? 0) / 2 ** (bit % bitsOfByte)) % 2 ** width;
    const code = palette[paletteIndex];
    if (code === undefined)
      throw new UnpackError(`index ${paletteIndex} is out of range for a palette of ${palette.length}`);
    codes[at] = code;
  }
}
