import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { Invocation } from '../invocation.ts';

/**
 * Returns the pod of a run's only running task if that pod is terminating, which helps to explain why the run waits.
 * Empty if the user may not read the pod.
 */
export async function stoppingPodsOf(
  { cluster }: Invocation,
  { metadata, status }: Workflow,
): Promise<readonly string[]> {
  const [step, ...others] = status?.steps?.filter(({ state }) => state === 'Running') ?? [];
  if (step?.worker === undefined || others.length > 0) return [];
  const named = { namespace: metadata.namespace, name: step.worker };
  const pod = await readObject(cluster.client, resources.pods, named).catch(() => undefined);
  return pod?.metadata.deletionTimestamp === undefined ? [] : [step.worker];
}
