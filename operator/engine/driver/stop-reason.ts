// Checks that a run found in Redis is one that this operator can continue: it must have been planned by the same
// planner version, and from the same spec.
import { planVersion } from '#core/canvas/plan.ts';
import type { RunHead } from '#core/workflow/state/advance.ts';
import type { Stopped } from './run-driver.ts';

/** Why this operator must not drive a run. Undefined if it may. */
export function stopReasonOf(head: RunHead, order: { readonly digest: string }): Stopped | undefined {
  if (head.planVersion !== planVersion) {
    const message = `the run was planned by version ${head.planVersion} of the planner and this operator has ${planVersion}`;
    return { reason: 'UnknownPlanVersion', message: `${message}: let an operator of the other version finish it` };
  }
  if (head.digest !== order.digest) {
    return {
      reason: 'SpecChanged',
      message: 'spec is not what the run began with: delete the Workflow and create it anew',
    };
  }
  return undefined;
}
