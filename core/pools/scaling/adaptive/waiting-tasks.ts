// Derives from successive queue depths when tasks arrived and how long they waited. Celery's messages have no
// timestamp, so tasks are assumed to begin in order of arrival.

/** Tasks that arrived at about the same time. */
export interface Cohort {
  readonly atMs: number;
  readonly tasks: number;
}

export interface WaitingTasks {
  /** The oldest first. */
  readonly cohorts: readonly Cohort[];
  /** The highest sum of waiting, running and ended tasks. It dips while workers have not reported an end yet. */
  readonly total: number;
  /** Since when the sum has been lower, and its highest value in that time. */
  readonly dip?: { readonly sinceMs: number; readonly total: number };
}

export interface QueueStep {
  readonly queue: WaitingTasks;
  readonly arrived: number;
  /** The tasks that have left the queue, by their time of arrival. */
  readonly begun: readonly Cohort[];
}

/** Workers report their ended tasks within this time. Tasks that are missing for longer were revoked or purged. */
export const reportLagMs = 5_000;
const maxCohorts = 64;

/** `total` is the sum of waiting, running and ended tasks. */
export function advanceQueue(
  before: WaitingTasks,
  { waiting, total }: { readonly waiting: number; readonly total: number },
  nowMs: number,
): QueueStep {
  const known = countTasks(before.cohorts);
  const arrived = Math.max(0, total - before.total, waiting - known);
  const begun: Cohort[] = [];
  const cohorts: Cohort[] = [];
  let leaving = known + arrived - waiting;
  for (const { atMs, tasks } of withCohort(before.cohorts, { atMs: nowMs, tasks: arrived })) {
    const left = Math.min(tasks, leaving);
    if (left > 0) begun.push({ atMs, tasks: left });
    if (left < tasks) cohorts.push({ atMs, tasks: tasks - left });
    leaving -= left;
  }
  return { queue: { cohorts, ...sumAfter(before, { total, arrived }, nowMs) }, arrived, begun };
}

function sumAfter(
  before: WaitingTasks,
  { total, arrived }: { readonly total: number; readonly arrived: number },
  nowMs: number,
): Omit<WaitingTasks, 'cohorts'> {
  if (total >= before.total + arrived) return { total };
  const dip = { sinceMs: before.dip?.sinceMs ?? nowMs, total: Math.max(total, (before.dip?.total ?? 0) + arrived) };
  return nowMs - dip.sinceMs < reportLagMs ? { total: before.total + arrived, dip } : { total: dip.total };
}

export function countTasks(cohorts: readonly Cohort[]): number {
  return cohorts.reduce((sum, { tasks }) => sum + tasks, 0);
}

export function countTasksSince(cohorts: readonly Cohort[], sinceMs: number): number {
  return cohorts.reduce((sum, { atMs, tasks }) => (atMs > sinceMs ? sum + tasks : sum), 0);
}

/** Appends a cohort. A full list first merges the two neighbours that are closest in time. */
export function withCohort(cohorts: readonly Cohort[], added: Cohort): readonly Cohort[] {
  if (added.tasks === 0) return cohorts;
  if (cohorts.length < maxCohorts) return [...cohorts, added];
  const gaps = cohorts.map(({ atMs }, at) => (cohorts[at + 2]?.atMs ?? Infinity) - atMs);
  const at = gaps.indexOf(Math.min(...gaps));
  const merged = { atMs: cohorts[at]?.atMs ?? added.atMs, tasks: countTasks(cohorts.slice(at, at + 2)) };
  return [...cohorts.toSpliced(at, 2, merged), added];
}
