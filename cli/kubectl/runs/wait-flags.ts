// Implements `--watch`, `--logs` and `--wait`, with which the `kubectl arpeggio` commands that start or change a run
// can wait until it ends.

/** Whether one of these flags is set. */

import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { followLogs } from '../logs/logs.ts';
import { waitForRun, watchWorkflow } from './watch-run.ts';

export function hasWaitFlag(call: Invocation): boolean {
  return ['watch', 'logs', 'wait'].some((flag) => isSet(call, flag));
}

/** Follows the run to its end, in the way that the flags select. Resolves to the exit code for its outcome. */
export function waitAsRequested(call: Invocation, workflow: Workflow): Promise<number> {
  if (isSet(call, 'watch')) return watchWorkflow(call, workflow);
  return isSet(call, 'logs') ? followLogs(call, workflow) : waitForRun(call, workflow);
}
