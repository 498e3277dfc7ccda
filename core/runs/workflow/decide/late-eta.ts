// Rejects a plan (a canvas compiled into a list of steps) with an `eta` that is too far in the future. A run's clock
// ends after 497 days, so a task with a later `eta` would become due at that point, which is too early.
import { isoOf } from '#core/base/iso-date.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { maxRunDays, maxTicks, tickMs } from '../state/slots.ts';

const maxRunMs = maxTicks * tickMs;

/** Returns the error message for the first such `eta`, or undefined if there is none. */
export function lateEtaError({ steps }: Plan, createdAtMs: number): string | undefined {
  for (const step of steps) {
    if (step.kind !== 'Task' || step.etaMs === undefined || step.etaMs - createdAtMs <= maxRunMs) continue;
    const eta = `${isoOf(step.etaMs).slice(0, 19)}Z`;
    return (
      `${step.path}.eta: ${eta} is more than ${maxRunDays} days after the Workflow was created, which is the ` +
      'maximum duration of a run; create the Workflow later'
    );
  }
  return undefined;
}
