/** `--watch`, `--logs` and `--wait`, which every command has that starts or steers a run. */

import type { Workflow } from '#core/resources/workflow.ts';
import { isSet, type Call } from '../call.ts';
import { followLogs } from '../logs/logs.ts';
import { waitForRun, watchWorkflow } from './watch-run.ts';

export function isStaying(call: Call): boolean {
  return ['watch', 'logs', 'wait'].some((flag) => isSet(call, flag));
}

/** Follows the run to its end, in the way that the flags ask for. Resolves to the exit code for its outcome. */
export function stayWithRun(call: Call, workflow: Workflow): Promise<number> {
  if (isSet(call, 'watch')) return watchWorkflow(call, workflow);
  return isSet(call, 'logs') ? followLogs(call, workflow) : waitForRun(call, workflow);
}
