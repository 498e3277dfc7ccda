// Computes how long each step of an ended run took, and how many cache hits it had, for the run's history record.
import { defined } from '#core/base/defined.ts';
import { usesCache } from '#core/tasks/cache/uses-cache.ts';
import { outermostOf } from '../canvas/prerequisites.ts';
import type { PlanStep } from '../canvas/plan.ts';
import type { PastStep } from '#core/resources/queue-contents/past-workflow.ts';
import { isOver } from '../workflow/evaluate/element-state.ts';
import type { RunView } from '../workflow/evaluate/run-view.ts';
import { forEachTaskSlot } from '../workflow/state/layout.ts';
import { isCachedAt, tickMs } from '../workflow/state/slots.ts';
import type { TaskTimes } from '../workflow/status/task-times.ts';

/** Maximum number of steps whose duration is stored. */
export const maxTimedSteps = 100;

/** Returns the durations of tasks outside maps, and of maps as a whole. If there are too many, the longest are kept. */
export function stepDurations(view: RunView, times: TaskTimes): readonly PastStep[] {
  const { plan, state, evaluation } = view;
  const hits = hitsByStep(view);
  // An end time of 0 means that the step never ran, or that it succeeded in the first tick of its run.
  const hasRun = (index: number): boolean => evaluation.states[index] === 'Succeeded' || times.endOf(index, 0) > 0;
  const rows = timedSteps(plan.steps)
    .filter(({ index }) => isOver(evaluation.states[index] ?? 'Waiting') && hasRun(index))
    .filter(({ index }) => times.isKnownEnd(times.endOf(index, 0)))
    .map((step) => {
      const ticks = Math.max(0, times.endOf(step.index, 0) - times.dueAt(step, 0));
      const members = state.maps.get(step.index)?.count;
      const each = step.kind === 'Map' ? plan.steps[step.each] : step;
      const row: PastStep = {
        path: step.path,
        ...(step.name === undefined ? {} : { name: step.name }),
        ...(each?.kind === 'Task' ? { task: each.task } : {}),
        ...defined({ members, cached: hits.get(step.index) }),
        seconds: secondsOf(ticks),
      };
      return { step: step.index, row };
    });
  const longest = rows.toSorted((one, other) => other.row.seconds - one.row.seconds).slice(0, maxTimedSteps);
  return longest.sort((one, other) => one.step - other.step).map(({ row }) => row);
}

/** Counts the tasks that got their result from the cache, by step. A task in a map counts towards the outermost map. */
export function hitsByStep({ plan, state }: RunView): ReadonlyMap<number, number> {
  const hits = new Map<number, number>();
  if (!usesCache(plan)) return hits;
  forEachTaskSlot(plan, state.maps, (step, _member, slot) => {
    if (!isCachedAt(state.slots, slot)) return;
    const { index } = outermostOf(plan, step);
    hits.set(index, (hits.get(index) ?? 0) + 1);
  });
  return hits;
}

/** Returns the steps for which a duration is recorded: tasks and maps that are neither handlers nor inside a map. */
export function timedSteps(steps: readonly PlanStep[]): readonly PlanStep[] {
  return steps.filter(({ kind, role, map }) => role === 'Member' && map === -1 && (kind === 'Task' || kind === 'Map'));
}

export function secondsOf(ticks: number): number {
  return Math.round(ticks * tickMs) / 1_000;
}
