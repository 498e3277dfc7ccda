// Computes how many pods a pool needs for the tasks that wait now, from their deadlines, the mean task time and the
// times at which pods will be ready.
import { leadMs, type PoolModel } from './pool-model.ts';
import { countTasks, countTasksSince, type Cohort } from './waiting-tasks.ts';

export interface Backlog {
  readonly waiting: readonly Cohort[];
  /** The latest arrivals, whether or not they still wait. */
  readonly arrivals: readonly Cohort[];
  readonly running: number;
  /** From `safetyOf`. */
  readonly safety: number;
  readonly readyPods: number;
  /** How soon each starting pod will be ready, the soonest first. */
  readonly readyInMs: readonly number[];
}

/** The first `tasks` of the queue should begin within this time. */
interface Deadline {
  readonly tasks: number;
  readonly withinMs: number;
}

/**
 * Returns the fewest pods with which every waiting task begins in time. If no new pod can be in time for a task, the
 * pods that exist stay, and new ones get a later deadline, which lets them work about as long as they take to start.
 */
export function podsForBacklog(model: PoolModel, backlog: Backlog, nowMs: number): number {
  const { waitMs, startMs } = model;
  const existing = backlog.readyPods + backlog.readyInMs.length;
  let pods = podsForOverload(model, backlog, nowMs);
  let tasks = 0;
  for (const cohort of backlog.waiting) {
    tasks += cohort.tasks;
    const leftMs = cohort.atMs + waitMs - nowMs;
    const within = (withinMs: number): number => podsToBegin(model, backlog, { tasks, withinMs });
    if (leftMs < startMs)
      pods = Math.max(pods, Math.min(existing, within(waitMs)), within(Math.max(startMs, leftMs + 2 * startMs)));
    else pods = Math.max(pods, Math.min(within(leftMs), canDefer(model, leftMs) ? existing : Infinity));
  }
  return pods;
}

/** A pod that would begin no more tasks in time than a later one is not requested yet: a slot may become free. */
function canDefer(model: PoolModel, leftMs: number): boolean {
  const spareMs = leftMs - leadMs(model);
  return spareMs > 0 && spareMs < model.taskMs;
}

function podsToBegin(model: PoolModel, { running, readyPods, readyInMs, safety }: Backlog, deadline: Deadline): number {
  const { taskMs, slotsPerPod } = model;
  const { tasks, withinMs } = deadline;
  const ends = (readyPods * slotsPerPod * withinMs) / taskMs;
  const byReady = Math.max(0, readyPods * slotsPerPod - running) + ends;
  // The number of tasks that end varies by about its square root. With budget to spare, the pool counts on luck.
  const doubt = 0.2 * (1 + safety) * Math.sqrt(ends);
  let pods = readyPods;
  let missing = tasks - Math.max(0, byReady - doubt);
  if (missing <= 0) return Math.min(readyPods, Math.ceil((readyPods * tasks) / byReady));
  const beginsOf = (inMs: number): number => slotsPerPod * (1 + Math.max(0, withinMs - inMs) / taskMs);
  for (const inMs of readyInMs) {
    if (missing <= 0) break;
    pods = pods + 1;
    missing = missing - (inMs > withinMs ? 0 : beginsOf(inMs));
  }
  return pods + Math.max(0, Math.ceil(missing / beginsOf(leadMs(model))));
}

/**
 * Once tasks are late while more keep arriving, the pool needs pods for those arrivals, and for the backlog that
 * builds up until the pods are ready. A burst that has ended does not count.
 */
function podsForOverload(model: PoolModel, backlog: Backlog, nowMs: number): number {
  const { waitMs, taskMs, startMs, slotsPerPod } = model;
  const { waiting, arrivals, readyPods, readyInMs } = backlog;
  if (nowMs - (waiting[0]?.atMs ?? nowMs) <= waitMs) return 0;
  const periodMs = arrivalPeriodMs(model);
  const rateOver = (ms: number): number => countTasksSince(arrivals, nowMs - ms) / ms;
  const tasks = (Math.min(rateOver(periodMs), rateOver(periodMs / 4)) * periodMs) / 2;
  const load = (2 * (tasks - Math.sqrt(tasks)) * taskMs) / periodMs;
  if (load <= 0) return 0;
  const slots = (readyPods + readyInMs.length / 2) * slotsPerPod;
  const backlogMs = Math.max(0, countTasks(waiting) * taskMs + (load - slots) * startMs);
  return Math.ceil((load + backlogMs / (2 * Math.max(waitMs, startMs))) / slotsPerPod);
}

/** For how long arrivals must continue to count as a lasting load. */
export function arrivalPeriodMs({ waitMs, startMs }: PoolModel): number {
  return Math.max(2 * waitMs, startMs / 2, 10_000);
}
