// The error budget of a pool's wait target: 5 % of tasks may begin late. The less of the budget is left, the more
// spare slots the adaptive policy keeps.
import { startsInTime, type PoolModel } from './pool-model.ts';

/** Moving sums over about a day. */
export interface WaitBudget {
  readonly timeMs: number;
  readonly tasks: number;
  /** Tasks that began late, although more pods could have prevented it. */
  readonly late: number;
  /** Tasks that began late because they followed a pause that no pod was kept for. */
  readonly cold: number;
  /** Tasks that ended a longer pause than any pod is kept for. */
  readonly afterPause: number;
  /** Not a sum: the longest recent pause between tasks that was within `maxIdle`. */
  readonly pauseMs: number;
}

export const emptyBudget: WaitBudget = {
  timeMs: 0,
  tasks: 0,
  late: 0,
  cold: 0,
  afterPause: 0,
  pauseMs: 0,
};
export const defaultMaxIdleMs = 1_800_000;

const allowedLate = 0.05;
const aimedLate = 0.8 * allowedLate;
const maxUsualSafety = 2.9;
const periodMs = 86_400_000;

export function advanceBudget(before: WaitBudget, step: WaitBudget): WaitBudget {
  const kept = Math.exp(-step.timeMs / periodMs);
  const tasks = before.tasks * kept + step.tasks;
  return {
    timeMs: before.timeMs * kept + Math.min(step.timeMs, periodMs * (1 - kept)),
    tasks,
    // The debt is limited, so that one incident does not keep spare pods for days.
    late: Math.min(before.late * kept + step.late, 2 * allowedLate * tasks + 5),
    cold: before.cold * kept + step.cold,
    afterPause: before.afterPause * kept + step.afterPause,
    // The time before the first task is no pause between tasks.
    pauseMs: before.tasks === 0 ? 0 : Math.max(before.pauseMs * kept, step.pauseMs),
  };
}

/** Tasks per millisecond. */
export function usualRate({ tasks, timeMs }: WaitBudget): number {
  return (tasks + 1) / Math.max(timeMs, 60_000);
}

/** The safety of a pool that is on budget. A shortage lasts for a pod's start, so a longer start makes more tasks late. */
export function usualSafetyOf(model: PoolModel): number {
  return startsInTime(model)
    ? 0
    : Math.min(maxUsualSafety, Math.log(1 + (2 * model.startMs) / Math.max(1, model.waitMs)));
}

/** How many standard deviations of spare slots to keep. */
export function safetyOf(budget: WaitBudget, model: PoolModel): number {
  const overdrawn = budget.late + (areColdStartsTooMany(budget) ? 0 : budget.cold) - aimedLate * budget.tasks;
  // One shortage makes about as many tasks late as arrive during a pod's start.
  const scale = usualRate(budget) * (model.startMs + model.waitMs) + 0.01 * budget.tasks + 2;
  const safety = usualSafetyOf(model) + (1.5 * overdrawn) / scale;
  return Math.min(6, Math.max(-2, safety));
}

/** Whether the starts after long pauses alone exceed the budget. No margin can make up for them. */
export function areColdStartsTooMany({ tasks, cold }: WaitBudget): boolean {
  return cold > allowedLate * tasks + 1;
}

/** Whether there have been too few tasks to show a pattern: a single late one would exceed the budget. */
export function areTasksTooFew({ tasks }: WaitBudget): boolean {
  return allowedLate * tasks < 1;
}

/**
 * How long after the last task the policy may keep a pod. If so many tasks come after long pauses that keeping one
 * cannot meet the target, it stays only until it has cost as much as a start. After only a few tasks, it stays for
 * pauses like those between them.
 */
export function idleLimitMs(budget: WaitBudget, { startMs, taskMs, maxIdleMs }: PoolModel): number {
  if (budget.afterPause > allowedLate * budget.tasks + 1) return Math.min(startMs, maxIdleMs);
  return areTasksTooFew(budget) ? Math.min(Math.max(startMs, taskMs, 2 * budget.pauseMs), maxIdleMs) : maxIdleMs;
}
