// Estimates the mean duration of a pool's tasks from the counters that its workers report. From that the autoscaler
// derives how many tasks per worker slot keep the waiting time within its target.

/** The work that workers have done since some moment. */
export interface WorkDone {
  /** Tasks that have ended. */
  readonly ended: number;
  /** How long tasks have kept slots busy, summed over all slots. Tasks that are still running count too. */
  readonly workedMs: number;
}

/** What a worker reports. */
export interface WorkReport extends WorkDone {
  /** Tasks that run now. A batch of single calls counts as one. */
  readonly running: number;
  /** `workedMs` has the time of such a batch once. This is the same time for each of its further calls. */
  readonly sharedMs?: number;
  /** The smallest of the worker's `batchSizes`. Absent while its calls run alone. */
  readonly batchSize?: number;
}

/** The size of the moving average, so that the mean follows the current tasks. */
const REMEMBERED_TASKS = 50;
const MAX_TASKS_PER_SLOT = 10_000;

/** Adds new work to the moving average. The more new work there is, the less the older work weighs. */
export function addWork(known: WorkDone | undefined, more: WorkDone): WorkDone {
  const ended = (known?.ended ?? 0) + more.ended;
  const workedMs = (known?.workedMs ?? 0) + more.workedMs;
  const weight = Math.min(1, REMEMBERED_TASKS / ended);
  return { ended: ended * weight, workedMs: workedMs * weight };
}

/** Returns what a worker has done since it reported `before`. A restarted worker counts from zero. */
export function workSince(before: WorkDone | undefined, now: WorkDone): WorkDone {
  if (before === undefined || now.ended < before.ended || now.workedMs < before.workedMs) return now;
  return { ended: now.ended - before.ended, workedMs: now.workedMs - before.workedMs };
}

/** The work in which each call of a batch has the whole time of that batch, as if it had a slot of its own. */
export function workOfCalls({ ended, workedMs, sharedMs = 0 }: WorkReport): WorkDone {
  return { ended, workedMs: workedMs + sharedMs };
}

/**
 * Returns how long a task keeps its slot busy on average. Long tasks raise the mean while they run, not only when they
 * end. Undefined until the first task has ended.
 */
export function meanTaskMs(done: WorkDone | undefined): number | undefined {
  return done === undefined || done.ended === 0 ? undefined : done.workedMs / done.ended;
}

/**
 * Returns how many tasks may wait or run per slot so that none waits longer than `targetWaitMs`. An idle slot starts
 * one task immediately, and another whenever one ends. A busy slot starts one task fewer, but its running task counts
 * too. While the duration is unknown, each task needs a slot of its own.
 */
export function tasksPerSlotWithin(targetWaitMs: number, taskMs: number | undefined): number {
  if (taskMs === undefined) return 1;
  return Math.min(MAX_TASKS_PER_SLOT, 1 + Math.floor(targetWaitMs / Math.max(taskMs, 0.001)));
}
