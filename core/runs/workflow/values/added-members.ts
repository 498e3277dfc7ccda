// Supports Celery's `add_to_chord`. A member that called it contributes several entries to its chord's list. The run
// retains them as one comma-separated text, with the task's own result first, so the list can be joined like any other.
import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Plan, PlanStep } from '#core/runs/canvas/plan.ts';
import { continuationOf } from '#core/runs/canvas/continuation.ts';

/**
 * Only a canvas that a Celery client sent may use `add_to_chord`. In a Workflow's spec, a map may iterate over the
 * chord's list, and a map expects exactly one item from each member.
 */
export function mayAddToChord(plan: Plan, step: PlanStep): boolean {
  return plan.sent !== undefined && continuationOf(plan, step).isInChord;
}

/** Appends the entries of the JSON list `added` to the task's own result. */
export function withAdded(own: JsonText, added: JsonText): JsonText {
  const entries = added.trim().slice(1, -1).trim();
  return entries === '' ? own : (`${own}, ${entries}` as JsonText);
}

export function withoutAdded(retained: JsonText): JsonText {
  return elements(`[${retained}]`)?.[0] ?? retained;
}
