// Enforces `canvases.maxFinished` of a TaskQueue by deleting the oldest finished Workflows of the canvases that Celery
// clients sent to it.
import { canvasDefaults } from '#core/resources/task-queue/queue-canvases.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { deleteObject } from '#io/kube/verbs.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { isLive, ttlMsOf } from '../controllers/workflow/workflow-settings.ts';

/**
 * Deletes the finished Workflows beyond `maxFinished`. Their results stay in the result store. A Workflow without
 * `ttlAfterFinished` is never deleted, because somebody wants to keep it.
 */
export async function pruneFinishedWorkflows(
  { spec }: TaskQueue,
  workflows: readonly CachedWorkflow[],
  { client }: Pick<ControllerDeps, 'client'>,
): Promise<void> {
  const { maxFinished = canvasDefaults.maxFinished } = spec.canvases ?? {};
  for (const { metadata } of workflowsToPrune(workflows, maxFinished)) {
    const { namespace, name, uid, resourceVersion } = metadata;
    try {
      const preconditions = { uid, ...(resourceVersion && { resourceVersion }) };
      await deleteObject(client, resources.workflows, { namespace, name }, preconditions);
    } catch (error) {
      // The Workflow was changed or deleted since it was read.
      if (!isKubeError(error, 'Conflict') && !isKubeError(error, 'NotFound')) throw error;
    }
  }
}

export function workflowsToPrune(workflows: readonly CachedWorkflow[], maxFinished: number): readonly CachedWorkflow[] {
  const endOf = ({ status }: CachedWorkflow): number => Date.parse(status?.finishedAt ?? '');
  const ended = workflows.filter(
    (each) => !isLive(each) && ttlMsOf(each) !== undefined && each.metadata.deletionTimestamp === undefined,
  );
  if (ended.length <= maxFinished) return [];
  return ended.toSorted((one, other) => endOf(one) - endOf(other)).slice(0, ended.length - maxFinished);
}
