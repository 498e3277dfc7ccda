// Encodes and decodes the checkpoint in a Workflow's status: a compact copy of which steps have ended and how, without
// results. The operator resumes from it if Redis has lost the run.
import { decodeBase64Url, encodeBase64Url } from '#core/base/base64-bytes.ts';
import { limits } from '#core/base/limits.ts';
import { VarintWriter, VarintReader, UnpackError } from '#core/base/varint.ts';
import type { Cancelled } from '../state/advance.ts';
import { cachedFlag, isCachedAt, slotBytes, slotStates, ticksAt, type Slots } from '../state/slots.ts';
import { packCodes, unpackCodes } from '../state/packed-codes.ts';
import { hasInnerMaps, type ExpandedMaps } from '../state/expanded-map.ts';
import {
  maxCheckpointSlots,
  packGroups,
  packManyMaps,
  packMaps,
  unpackGroups,
  unpackManyMaps,
  unpackMaps,
} from './packed-maps.ts';

/** A decoded checkpoint. It is validated like everything else that people can edit. */
export interface Checkpoint {
  readonly rev: number;
  readonly round: number;
  /** When rounds 1, 2, … began, in ticks since the run began. */
  readonly roundsAt: readonly number[];
  /** The value of `spec.retryFailed` for which the latest round was started. */
  readonly retried: number;
  readonly planVersion: number;
  /** The first eight hex digits of the frozen spec's digest. */
  readonly digestStart: string;
  readonly cancelled: Cancelled;
  readonly begunAtMs: number;
  readonly maps: ExpandedMaps;
  /**
   * State slots that had ended keep their state, their attempt and whether they were cache hits. Their time is the
   * start of the round in which they ended. All other slots are zero.
   */
  readonly slots: Slots;
}

/** The run from which a checkpoint is made, with its full digest. */
export interface CheckpointSource extends Omit<Checkpoint, 'digestStart'> {
  readonly uid: string;
  readonly digest: string;
}

/**
 * Only a run with inner maps, or with item groups, needs a later format version. Releases that do not know those reject
 * it.
 */
const baseVersion = 2;
const nestedVersion = 3;
const groupedVersion = 4;
const maxBytes = Math.floor((limits.checkpointBytes * 3) / 4);
const maxRounds = 4096;
const cancelReasons: readonly Cancelled[] = ['', 'Cancelled', 'DeadlineExceeded', 'ReleaseFailed'];

/**
 * The lowest number of an ended state. The end code of a state slot is its state's number minus 15, so that it fits in
 * three bits, or 0 if it has not ended.
 */
const firstEndedState = 16;
/** The number of end codes for each round. A state slot is written as `round * codesPerRound + endCode`. */
const codesPerRound = 8;
/** The end code of a cache hit. Releases that reject it also reject a spec with `cache`. */
const cacheHitCode = 7;
const checksumBytes = 4;

/** Returns undefined if the checkpoint would be larger than `limits.checkpointBytes`. */
export function encodeCheckpoint(run: CheckpointSource): string | undefined {
  // Cache hits among other successes compress badly. Being able to resume matters more, so they are dropped if
  // necessary.
  return encoded(run, true) ?? (hasHits(run.slots) ? encoded(run, false) : undefined);
}

function hasHits(slots: Slots): boolean {
  for (let at = 0; at < slots.length / slotBytes; at += 1) if (isCachedAt(slots, at)) return true;
  return false;
}

function encoded(run: CheckpointSource, keepsHits: boolean): string | undefined {
  const numbers = new VarintWriter();
  const { cancelled, roundsAt } = run;
  const version = versionFor(run.maps);
  const head = [
    run.rev,
    run.round,
    run.retried,
    run.planVersion,
    cancelReasons.indexOf(cancelled),
    run.begunAtMs,
    roundsAt.length,
  ];
  for (const each of [version, Number.parseInt(run.digest.slice(0, 8), 16), ...head, ...roundsAt]) numbers.add(each);
  (version === baseVersion ? packMaps : packManyMaps)(numbers, run.maps);
  if (version === groupedVersion) packGroups(numbers, run.maps);
  addSlots(numbers, run, keepsHits);
  numbers.bytes.push(...checksumOf(run.uid, numbers.bytes));
  return numbers.bytes.length > maxBytes ? undefined : encodeBase64Url(numbers.bytes);
}

function versionFor(maps: ExpandedMaps): number {
  if ([...maps.values()].some(({ groups }) => groups !== undefined)) return groupedVersion;
  return hasInnerMaps(maps) ? nestedVersion : baseVersion;
}

/** Writes how and in which round each state slot ended, then at which attempt. */
function addSlots(numbers: VarintWriter, run: CheckpointSource, keepsHits: boolean): void {
  const ends = new Uint16Array(Math.floor(run.slots.length / slotBytes));
  const attempts = new Uint16Array(ends.length);
  for (let at = 0; at < ends.length; at += 1) {
    const endCode = endCodeAt(run.slots, at);
    if (endCode === 0) continue;
    ends[at] = roundAt(run, at) * codesPerRound + (keepsHits && isCachedAt(run.slots, at) ? cacheHitCode : endCode);
    attempts[at] = attemptAt(run.slots, at);
  }
  packCodes(numbers, ends);
  packCodes(numbers, attempts);
}

/**
 * Returns undefined for any text that `encodeCheckpoint` did not write for this Workflow. Never throws, and its work is
 * bounded.
 */
export function decodeCheckpoint(text: string, uid: string): Checkpoint | undefined {
  const bytes = text.length > limits.checkpointBytes ? undefined : decodeBase64Url(text);
  if (bytes === undefined) return undefined;
  try {
    return readCheckpoint(bytes, uid);
  } catch (error) {
    if (error instanceof UnpackError) return undefined;
    throw error;
  }
}

function readCheckpoint(bytes: Uint8Array, uid: string): Checkpoint | undefined {
  const numbers = new VarintReader(withoutChecksum(bytes, uid));
  const version = numbers.take();
  if (version < baseVersion || version > groupedVersion) return undefined;
  const digestStart = numbers.take(0xffffffff).toString(16).padStart(8, '0');
  const rev = numbers.take();
  const round = numbers.take(maxRounds);
  const retried = numbers.take(maxRounds);
  const planVersion = numbers.take(0xffff);
  const cancelled = cancelReasons[numbers.take(cancelReasons.length - 1)] ?? '';
  const begunAtMs = numbers.take();
  const roundsAt = Array.from({ length: numbers.take(maxRounds) }, () => numbers.take(0xffffffff));
  const plain = version === baseVersion ? unpackMaps(numbers) : unpackManyMaps(numbers);
  const maps = version === groupedVersion ? unpackGroups(numbers, plain) : plain;
  const slots = takeSlots(numbers, roundsAt);
  return { rev, round, roundsAt, retried, planVersion, digestStart, cancelled, begunAtMs, maps, slots };
}

function takeSlots(numbers: VarintReader, roundsAt: readonly number[]): Slots {
  const ends = unpackCodes(numbers, maxCheckpointSlots, roundsAt.length * codesPerRound + codesPerRound - 1);
  const attempts = unpackCodes(numbers, maxCheckpointSlots, 0xffff);
  if (attempts.length !== ends.length || !numbers.isAtEnd)
    throw new UnpackError('the checkpoint has an inconsistent number of slots');
  const slots = new Uint8Array(ends.length * slotBytes);
  const view = new DataView(slots.buffer);
  for (const [at, end] of ends.entries()) {
    const endCode = end % codesPerRound;
    if (endCode === 0) continue;
    view.setUint8(at * slotBytes, endCode === cacheHitCode ? slotStates.Succeeded : endCode + firstEndedState - 1);
    if (endCode === cacheHitCode) view.setUint8(at * slotBytes + 1, cachedFlag);
    view.setUint16(at * slotBytes + 2, attempts[at] ?? 0);
    view.setUint32(at * slotBytes + 4, startOf(roundsAt, Math.floor(end / codesPerRound)));
  }
  return slots;
}

function endCodeAt(slots: Slots, at: number): number {
  const code = slots[at * slotBytes] ?? 0;
  return code < firstEndedState ? 0 : code - firstEndedState + 1;
}

function attemptAt(slots: Slots, at: number): number {
  return (slots[at * slotBytes + 2] ?? 0) * 256 + (slots[at * slotBytes + 3] ?? 0);
}

/** The round in which a state slot ended, found by its time. */
function roundAt({ slots, roundsAt }: CheckpointSource, at: number): number {
  const ticks = ticksAt(slots, at);
  let round = roundsAt.length;
  while (round > 0 && (roundsAt[round - 1] ?? 0) > ticks) round -= 1;
  return round;
}

function startOf(roundsAt: readonly number[], round: number): number {
  return round === 0 ? 0 : (roundsAt[round - 1] ?? 0);
}

function withoutChecksum(bytes: Uint8Array, uid: string): Uint8Array {
  const body = bytes.subarray(0, Math.max(0, bytes.length - checksumBytes));
  const sum = checksumOf(uid, body);
  if (sum.every((byte, at) => byte === bytes[body.length + at])) return body;
  throw new UnpackError('the checksum of the checkpoint does not match');
}

/**
 * FNV-1a over the Workflow's UID and the bytes, so that a checkpoint is valid for one Workflow only. It protects
 * against mistakes, not against tampering.
 */
function checksumOf(uid: string, bytes: ArrayLike<number>): readonly number[] {
  let hash = 0x811c9dc5;
  const mix = (byte: number): void => {
    hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  };
  for (let at = 0; at < uid.length; at += 1) mix(uid.charCodeAt(at) % 256);
  for (let at = 0; at < bytes.length; at += 1) mix(bytes[at] ?? 0);
  return [hash >>> 24, (hash >>> 16) % 256, (hash >>> 8) % 256, hash % 256];
}
