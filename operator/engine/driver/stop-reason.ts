// Checks that a run found in Redis is one that this operator can continue: it must have been planned by the same
// planner version, and from the same spec.
import { planVersion } from '#core/runs/canvas/plan.ts';
import type { RunHead } from '#core/runs/workflow/state/advance.ts';
import type { Stopped } from './run-driver.ts';

/** Why this operator must not drive a run. Undefined if it may. */
export function stopReasonOf(head: RunHead, order: { readonly digest: string }): Stopped | undefined {
  if (head.planVersion !== planVersion) {
    const message =
      `the run was started by an operator with plan format version ${head.planVersion}, but this operator uses ` +
      `version ${planVersion}`;
    return {
      reason: 'UnknownPlanVersion',
      message: `${message}: finish the run with the operator version that started it`,
    };
  }
  if (head.digest !== order.digest) {
    return {
      reason: 'SpecChanged',
      message: 'spec was changed after the run started: delete the Workflow and create it again',
    };
  }
  return undefined;
}
