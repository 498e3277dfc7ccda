// Implements `ttlAfterFinished` of Workflows.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { resources } from '#io/kube/resource.ts';
import { deleteObject } from '#io/kube/verbs.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { ttlMsOf } from './workflow-settings.ts';

/**
 * Deletes an ended Workflow once its TTL has passed, or returns when to check again. Throws `KubeError`, with
 * `Conflict` if somebody has changed the Workflow since it was read, for example to keep it or to run it again.
 */
export async function expireIfDue(
  workflow: CachedWorkflow,
  { client, nowMs }: Pick<ControllerDeps, 'client' | 'nowMs'>,
): Promise<Requeue | undefined> {
  const remainingMs = timeLeftMs(workflow, nowMs());
  if (remainingMs === undefined) return undefined;
  if (remainingMs > 0) return { requeueAfterMs: remainingMs };
  const { namespace, name, uid, resourceVersion } = workflow.metadata;
  await deleteObject(
    client,
    resources.workflows,
    { namespace, name },
    { uid, ...(resourceVersion && { resourceVersion }) },
  );
  return undefined;
}

/**
 * The time left until the deletion; undefined if the Workflow stays. `finishedAt` has whole seconds, so this may be up
 * to a second short.
 */
function timeLeftMs(workflow: CachedWorkflow, nowMs: number): number | undefined {
  const ttlMs = ttlMsOf(workflow);
  const finishedAtMs = Date.parse(workflow.status?.finishedAt ?? '');
  return ttlMs === undefined || Number.isNaN(finishedAtMs) ? undefined : finishedAtMs + ttlMs - nowMs;
}
