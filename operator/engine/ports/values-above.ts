// Decides the size above which a task's result goes to the value store (an object store or a volume) instead of Redis.
import type { TaskStep } from '#core/canvas/plan.ts';
import { finalTasks, tasksReadByOperator } from '#core/canvas/read-values.ts';
import type { RunView } from '#core/workflow/evaluate/run-view.ts';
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
  if (route?.valuesAbove === undefined || tasksReadByOperator(plan).has(index)) return undefined;
  const final = (plan.sent ?? plan.caller) === undefined ? undefined : finalTasks(plan);
  const bytesPerFinalTask =
    final?.steps.has(index) === true ? Math.floor(payloadLimits.listBytes / final.count) - ', []'.length : 0;
  return Math.min(Math.max(route.valuesAbove, bytesPerFinalTask), payloadLimits.resultBytes);
}
