import { msOf } from '../../base/iso-date.ts';
import type { TaskQueue } from '../../resources/task-queue.ts';
import { perSecondOf } from '../../traffic/queue-flow.ts';

export interface PacedQueue {
  readonly spec: Pick<TaskQueue['spec'], 'paused' | 'perKey' | 'unique'>;
  readonly status?: Pick<NonNullable<TaskQueue['status']>, 'rateOut' | 'rateTaken' | 'waiting'> | undefined;
}

/** Whether its tasks may begin in another order than they came in. */
export function isKeyed({ spec: { perKey, unique = [] } }: Pick<PacedQueue, 'spec'>): boolean {
  return perKey !== undefined || unique.length > 0;
}

/** How long workers need for so many tasks at the pace of the last minute. Undefined if they take none, or nobody counts. */
export function secondsFor(tasks: number, { spec, status = {} }: PacedQueue): number | undefined {
  const perSecond = perSecondOf(status.rateTaken ?? status.rateOut) ?? 0;
  return spec.paused === true || perSecond === 0 ? undefined : Math.ceil(tasks / perSecond);
}

function secondsInOrder(tasks: number, queue: PacedQueue): number | undefined {
  return isKeyed(queue) ? undefined : secondsFor(tasks, queue);
}

export interface WaitingAt {
  readonly position: number;
  readonly isScheduled: boolean;
  readonly eta: string | undefined;
}

/** The seconds until a waiting task begins, at least one. Undefined if that is not known. */
export function expectedWaitSeconds(task: WaitingAt, queue: PacedQueue, nowMs: number): number | undefined {
  const untilEta = Math.ceil((msOf(task.eta ?? '') - nowMs) / 1_000) || 0;
  // When it is due, a scheduled task goes behind all that wait.
  const tasks = task.isScheduled ? queue.status?.waiting : task.position;
  if (tasks === undefined || queue.spec.paused === true) return undefined;
  if (tasks === 0) return untilEta > 0 ? untilEta : undefined;
  const seconds = secondsInOrder(tasks, queue);
  return seconds === undefined ? undefined : Math.max(seconds, untilEta);
}
