// Tells clients that wait for a Workflow whether its outcome is final. A run has not ended for them if `retryFailed`
// has requested another try of the run.
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isRetryRequested } from './why-workflow.ts';
import { conditionOf } from '../why.ts';

/** Whether the run has ended, and no further round has been requested. */
export function hasEnded(workflow: Workflow): boolean {
  const condition = conditionOf(workflow, 'Succeeded');
  return condition !== undefined && condition.status !== 'Unknown' && !isRetryRequested(workflow);
}
