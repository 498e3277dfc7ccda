// Decides which final results of Workflows stay beyond their usual expiry, within the bounds of their namespace.
import { limits } from '#core/base/limits.ts';
import type { MemoryReading } from '#core/connection/redis-memory.ts';

const mebibyte = 1024 * 1024;

export const finalResultLimits = {
  bytes: 64 * mebibyte,
  fractionOfRedis: 0.1,
  /** Redis counts as short of memory above this fraction of `maxmemory`. */
  fullFraction: 0.9,
  /** The large values to which the results of a namespace refer. */
  valueBytes: 10 * 1024 * mebibyte,
  /** What Redis needs for a result besides its text: the key, and the entry in the index. */
  overheadBytes: 300,
} as const;

/** Completes "the result is no longer stored: …". */
export const whyFinalResultIsGone: string =
  'a namespace keeps only its newest final results, and the oldest are deleted when they exceed its bound or Redis ' +
  'runs short of memory';

export interface ResultSize {
  readonly bytes: number;
  /** The size of the large values to which it refers. A compressed result may refer to some, and counts as 1. */
  readonly valueBytes: number;
}

export interface FinalResult extends ResultSize {
  readonly finishedAt: string;
  readonly isKept: boolean;
}

/** Whether the status of a Workflow may lack the result, or has only a reference to it. */
export function needsKeeping({ bytes, valueBytes }: ResultSize, showsResult: boolean): boolean {
  return !showsResult || bytes > limits.shownResultBytes || valueBytes > 0;
}

/** The newest results that fit. One that exceeds a bound by itself displaces no other. */
export function selectResultsToKeep<T extends FinalResult>(
  results: readonly T[],
  { usedBytes = 0, limitBytes = 0 }: Partial<Pick<MemoryReading, 'usedBytes' | 'limitBytes'>>,
): readonly T[] {
  const redisBytes = limitBytes === 0 ? Infinity : limitBytes;
  const maxBytes = Math.min(finalResultLimits.bytes, redisBytes * finalResultLimits.fractionOfRedis);
  const keptBytes = results.reduce((sum, result) => sum + (result.isKept ? bytesOf(result) : 0), 0);
  let freeBytes = Math.min(maxBytes, keptBytes + redisBytes * finalResultLimits.fullFraction - usedBytes);
  let freeValueBytes: number = finalResultLimits.valueBytes;
  return results
    .filter((result) => bytesOf(result) <= maxBytes && result.valueBytes <= finalResultLimits.valueBytes)
    .sort((one, other) => Number(one.finishedAt < other.finishedAt) - Number(one.finishedAt > other.finishedAt))
    .filter((result) => {
      freeValueBytes -= result.valueBytes;
      if (result.valueBytes > 0 && freeValueBytes < 0) return false;
      freeBytes -= bytesOf(result);
      return freeBytes >= 0;
    });
}

function bytesOf({ bytes }: ResultSize): number {
  return bytes + finalResultLimits.overheadBytes;
}
