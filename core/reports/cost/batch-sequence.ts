// Checks the sequence numbers of a worker's batches of attempt events (workers' reports of task starts and ends) for
// cost accounting: drops duplicates, and finds gaps. After a gap it is uncertain which attempts are still running,
// until the worker's next snapshot lists them.
import { snapshotMarginMs, type TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';

/** The result of checking the batches that one pass has read from a worker. Times are by the worker's clock. */
export interface BatchSequence {
  /** The batches, without those that were read before. */
  readonly batches: readonly AttemptEventBatch[];
  /** When the last batch that follows a gap was written. */
  readonly gapEndMs: number;
  /**
   * The end of the last gap, until a snapshot has followed it. An attempt that seems to be running may have ended in
   * that gap.
   */
  readonly doubtedAtMs: number | undefined;
  /** The times of the batches that were written while `doubtedAtMs` was unset. */
  readonly sureAtMs: readonly number[];
}

export function checkBatchSequence(
  before: Pick<TrackedWorker, 'serial' | 'startedAtMs'> | undefined,
  all: readonly AttemptEventBatch[],
  doubtedBeforeAtMs: number | undefined,
): BatchSequence {
  let { serial, startedAtMs } = before ?? { serial: 0, startedAtMs: 0 };
  let gapEndMs = -Infinity;
  let doubtedAtMs = doubtedBeforeAtMs;
  const batches = [] as AttemptEventBatch[];
  const sureAtMs = [] as number[];
  for (const batch of all) {
    if (batch.startedAtMs !== startedAtMs) {
      serial = 0;
      startedAtMs = batch.startedAtMs;
    } else if (batch.serial !== 0 && batch.serial <= serial) continue;
    if (followsGap(batch, serial)) {
      gapEndMs = batch.atMs;
      doubtedAtMs = batch.atMs;
    } else if (endsUncertainty(batch, doubtedAtMs)) doubtedAtMs = undefined;
    serial = batch.serial;
    batches.push(batch);
    if (doubtedAtMs === undefined) sureAtMs.push(batch.atMs);
  }
  return { batches, gapEndMs, doubtedAtMs, sureAtMs };
}

function followsGap({ serial, lostSinceMs }: AttemptEventBatch, serialBefore: number): boolean {
  return serial > serialBefore + 1 || lostSinceMs !== undefined;
}

/**
 * Whether the batch has a snapshot that ends the uncertainty. A snapshot says nothing about attempts that began just
 * before it.
 */
function endsUncertainty({ running, atMs }: AttemptEventBatch, doubtedAtMs = -Infinity): boolean {
  return running !== undefined && Math.abs(atMs - doubtedAtMs) > snapshotMarginMs;
}
