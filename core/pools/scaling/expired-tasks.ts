// Counts the tasks that expire while they wait for a pool's first pod. On Redis, the worker that finally takes such a
// task reports it. RabbitMQ deletes it silently, so only the length of its queue shows it.
import { msOf } from '#core/base/iso-date.ts';
import type { ExpiredTasksStatus } from '#core/resources/worker-pool/start-ahead.ts';
import { utcText } from '#core/runs/schedules/time-text.ts';

const shownForMs = 86_400_000;
/** A queue is also shorter while the operator samples it, and before a new worker has reported what it took. */
export const confirmDeletionMs = 2_000;

/** A RabbitMQ queue that nobody consumes. */
export interface UnconsumedQueue {
  readonly waiting: number;
  readonly takenEver: number;
  readonly shorterSinceMs?: number;
}

export function findDeleted(
  known: UnconsumedQueue | undefined,
  seen: UnconsumedQueue,
  nowMs: number,
): { readonly next: UnconsumedQueue; readonly deleted?: { readonly count: number; readonly atMs: number } } {
  if (known?.takenEver !== seen.takenEver || seen.waiting >= known.waiting) return { next: seen };
  const { shorterSinceMs = nowMs } = known;
  if (nowMs < shorterSinceMs + confirmDeletionMs) return { next: { ...known, shorterSinceMs } };
  return { next: seen, deleted: { count: known.waiting - seen.waiting, atMs: shorterSinceMs } };
}

export function withExpired(
  known: ExpiredTasksStatus | undefined,
  { count, inferred }: Omit<ExpiredTasksStatus, 'lastAt'>,
  nowMs: number,
): ExpiredTasksStatus {
  return { count: (known?.count ?? 0) + count, inferred: (known?.inferred ?? 0) + inferred, lastAt: utcText(nowMs) };
}

export function shownUntilMs(status: ExpiredTasksStatus | undefined): number {
  return status === undefined ? Infinity : msOf(status.lastAt) + shownForMs;
}
