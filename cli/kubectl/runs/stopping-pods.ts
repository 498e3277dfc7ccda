// Finds out which of the pods that run some tasks are terminating, for the explanations of runs and tasks.
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { stopDeadlineOf } from '#core/reports/why/runs/interruptions.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { Invocation } from '../invocation.ts';

const maxPodsRead = 10;
const maxMemberPodsRead = 50;

/** Returns the deadlines of the terminating pods that run steps of this run, by the name of the pod. */
export async function stoppingPodsOf(
  call: Invocation,
  { metadata, status }: Workflow,
  memberPods: readonly string[] = [],
): Promise<ReadonlyMap<string, string | undefined>> {
  const pods = new Set(status?.steps?.flatMap(({ state, worker }) => (state === 'Running' ? (worker ?? []) : [])));
  const read = async (name: string) => [name, await readStopDeadline(call, metadata.namespace, name)] as const;
  const names = new Set([...[...pods].slice(0, maxPodsRead), ...memberPods.slice(0, maxMemberPodsRead)]);
  return new Map(await Promise.all([...names].map(read)));
}

/** Undefined if the pod is not terminating, or the user may not read it. */
export async function readStopDeadline(
  { cluster }: Invocation,
  namespace: string,
  name: string,
): Promise<string | undefined> {
  const pod = await readObject(cluster.client, resources.pods, { namespace, name }).catch(() => undefined);
  return pod && stopDeadlineOf(pod);
}
