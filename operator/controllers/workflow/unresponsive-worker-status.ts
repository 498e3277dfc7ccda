import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { defined } from '#core/base/defined.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/**
 * Computes `status.silentWorker` of a Workflow: the first worker that holds a task of this run and has stopped renewing
 * its lease.
 */
export function unresponsiveWorkerOf(
  { metadata: { namespace } }: CachedWorkflow,
  { run: { identity, plan } }: RunDriver,
  unresponsive: ControllerDeps['silent'],
): WorkflowStatus['silentWorker'] {
  for (const { taskIds, pod, node, sinceMs, requeueAtMs, stoppedContainer } of unresponsive.in(namespace).flat()) {
    const task = taskIds.map(decodeTaskId).find((id) => id?.run48 === identity.run48 && id.round === identity.round);
    if (task === undefined) continue;
    const path = plan.steps[task.step]?.path ?? 'spec';
    const rerun = requeueAtMs === undefined ? {} : { againAt: formatConditionTime(requeueAtMs) };
    return { path, pod, node, since: formatConditionTime(sinceMs), ...rerun, ...defined({ stoppedContainer }) };
  }
  return undefined;
}
