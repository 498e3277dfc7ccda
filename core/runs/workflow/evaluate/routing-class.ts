// Groups the due tasks of a run into routing classes. Tasks of one class go to the same queue with the same priority,
// so they can be counted and routed together.
import type { PlanStep, TaskStep } from '#core/runs/canvas/plan.ts';
import { retriesAt, type Slots } from '../state/slots.ts';

/** Whether an attempt goes to the queue that its step names for retries (`escalateTo`). */
export function isEscalated({ retry }: TaskStep, retries: number): boolean {
  return retries > 0 && retry?.escalateTo !== undefined;
}

/**
 * Returns the routing class of a due task as a number: the index of the first step that is routed alike (`alike`, see
 * `routingRepresentativesOf`). An escalated attempt goes to another queue, so the number of steps is added to its class.
 */
export function routingClassOf(alike: readonly number[], step: PlanStep, slots: Slots, at: number): number {
  const first = alike[step.index] ?? -1;
  if (step.kind !== 'Task' || step.retry?.escalateTo === undefined) return first;
  return isEscalated(step, retriesAt(slots, at)) ? first + alike.length : first;
}

/** Inverse of `routingClassOf`. */
export function stepOfRoutingClass(
  alike: readonly number[],
  routingClass: number,
): { readonly step: number; readonly escalated: boolean } {
  const escalated = routingClass >= alike.length;
  return { step: escalated ? routingClass - alike.length : routingClass, escalated };
}
