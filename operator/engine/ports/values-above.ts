// Decides the size above which a task's result goes to the value store (an object store or a volume) instead of Redis.
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import { finalTasks, tasksReadByOperator, tasksSplitByOperator } from '#core/runs/canvas/read-values.ts';
import type { Arrays } from '#core/celery/values/inline-value.ts';
import { resultLimitOf } from '#core/runs/workflow/decide/result-limit.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import type { Route } from './route.ts';

/**
 * Undefined if the result never goes there, for example because the operator must read it. A Celery client cannot
 * follow a reference, so the final result of its canvas goes there only if it exceeds the limits for Redis.
 */
export function valuesAboveOf(
  { plan, payloadLimits }: RunView,
  { index }: TaskStep,
  route: Pick<Route, 'valuesAbove'> | undefined,
): number | undefined {
  const above = route?.valuesAbove ?? (hasStoreByDefault({ plan, payloadLimits }) ? Infinity : undefined);
  if (above === undefined || tasksReadByOperator(plan).has(index)) return undefined;
  const final = (plan.sent ?? plan.caller) === undefined ? undefined : finalTasks(plan);
  const bytesPerFinalTask =
    final?.steps.has(index) === true ? Math.floor(payloadLimits.listBytes / final.count) - ', []'.length : 0;
  return Math.min(Math.max(above, bytesPerFinalTask), payloadLimits.resultBytes);
}

/**
 * How a Celery worker passes a result with arrays. Undefined for a sent canvas, which stays as in Celery. Such a result
 * may go to the value store even if a condition reads it, because it has a preview. For a batch, its join decides.
 */
export function arraysOf(view: RunView, { index, parent, binary }: TaskStep): Arrays | undefined {
  const { plan, payloadLimits } = view;
  if (plan.sent !== undefined || binary === true) return undefined;
  const map = plan.steps[parent];
  const isList = map?.kind === 'Map' && map.chunk !== undefined && map.each === index;
  const mayStore = hasStoreByDefault(view) && !isList && !tasksSplitByOperator(plan).has(index);
  return { isList, most: resultLimitOf(plan, index, payloadLimits), mayStore };
}

function hasStoreByDefault({ plan, payloadLimits }: Pick<RunView, 'plan' | 'payloadLimits'>): boolean {
  return plan.sent === undefined && payloadLimits.byReference !== undefined;
}
