// Estimates when a waiting task will start, from its position in the queue, its eta, and the rate at which workers took
// tasks in the last minute.
import { msOf } from '#core/base/iso-date.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { parseRatePerSecond } from '../../traffic/queue-flow.ts';

export interface QueueWithRate {
  readonly spec: Pick<TaskQueue['spec'], 'paused' | 'perKey' | 'unique' | 'leaving'>;
  readonly status?: Pick<NonNullable<TaskQueue['status']>, 'rateOut' | 'rateTaken' | 'waiting'> | undefined;
}

/** Whether the queue is keyed, in which case its tasks may start in a different order than they arrived. */
export function isKeyed({ spec: { perKey, unique = [], leaving } }: Pick<QueueWithRate, 'spec'>): boolean {
  return leaving !== true && (perKey !== undefined || unique.length > 0);
}

/**
 * Estimates how long workers need for this number of tasks, at the rate of the last minute. Returns undefined if they
 * take none, or if the rate is not measured.
 */
export function secondsToDrain(tasks: number, { spec, status = {} }: QueueWithRate): number | undefined {
  const perSecond = parseRatePerSecond(status.rateTaken ?? status.rateOut) ?? 0;
  return spec.paused === true || perSecond === 0 ? undefined : Math.ceil(tasks / perSecond);
}

function secondsInOrder(tasks: number, queue: QueueWithRate): number | undefined {
  return isKeyed(queue) ? undefined : secondsToDrain(tasks, queue);
}

export interface WaitingPosition {
  readonly position: number;
  readonly isScheduled: boolean;
  readonly eta: string | undefined;
}

/** Estimates the seconds until a waiting task starts, at least one. Returns undefined if that is unknown. */
export function expectedWaitSeconds(task: WaitingPosition, queue: QueueWithRate, nowMs: number): number | undefined {
  const untilEta = Math.ceil((msOf(task.eta ?? '') - nowMs) / 1_000) || 0;
  // When a scheduled task becomes due, it is queued behind all waiting tasks.
  const tasks = task.isScheduled ? queue.status?.waiting : task.position;
  if (tasks === undefined || queue.spec.paused === true) return undefined;
  if (tasks === 0) return untilEta > 0 ? untilEta : undefined;
  const seconds = secondsInOrder(tasks, queue);
  return seconds === undefined ? undefined : Math.max(seconds, untilEta);
}
