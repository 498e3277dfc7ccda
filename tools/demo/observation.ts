// Takes snapshots of the Workflows, pools and worker pods of a namespace through kubectl. The demo prints its progress
// from them, and checks the examples' results against the last one.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { Kubectl } from './kubectl.ts';

type Listed = {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly spec: { readonly nodeName?: string };
  readonly status?: object;
};

/** A worker pod that was seen at least once. Pools scale to zero again, so the pod may be gone by now. */
export type SeenPod = { readonly pool: string; readonly node: string };

/** Everything seen so far in the examples' namespace. */
export type Observation = {
  readonly workflows: ReadonlyMap<string, WorkflowStatus>;
  readonly pools: ReadonlyMap<string, WorkerPoolStatus>;
  /** All pods seen so far, including those that are gone. */
  readonly pods: ReadonlyMap<string, SeenPod>;
  /** Worker pods that exist now. */
  readonly livePods: number;
};

export const emptyObservation: Observation = { workflows: new Map(), pools: new Map(), pods: new Map(), livePods: 0 };

/** Reads Workflows, pools and worker pods once, and merges them into the earlier observation. */
export async function observe(kubectl: Kubectl, namespace: string, before: Observation): Promise<Observation> {
  const list = await kubectl.read<{ items: readonly Listed[] }>(['get', 'workflows,workerpools,pods', '-n', namespace]);
  const statuses = <Status>(kind: string): Map<string, Status> =>
    new Map(
      list.items
        .filter((object) => object.kind === kind)
        .map(({ metadata, status }) => [metadata.name, (status ?? {}) as Status]),
    );
  const workers = list.items.filter(({ kind, metadata }) => kind === 'Pod' && poolOf(metadata) !== undefined);
  const pods = new Map(before.pods);
  for (const { metadata, spec } of workers) {
    const pool = poolOf(metadata);
    if (pool !== undefined && spec.nodeName !== undefined) pods.set(metadata.name, { pool, node: spec.nodeName });
  }
  return {
    workflows: statuses<WorkflowStatus>('Workflow'),
    pools: statuses<WorkerPoolStatus>('WorkerPool'),
    pods,
    livePods: workers.length,
  };
}

function poolOf({ labels }: Listed['metadata']): string | undefined {
  return labels?.['arpeggio.dev/pool'];
}

/** Whether the workflow has ended, successfully or not, including its handlers. */
export function hasEnded(status: WorkflowStatus | undefined): boolean {
  const succeeded = status?.conditions?.find(({ type }) => type === 'Succeeded');
  return succeeded?.status === 'True' || succeeded?.status === 'False';
}

/** Whether no pool has or wants a pod. False until the operator has written the status of every pool. */
export function isAllAtZero({ pools, livePods }: Observation): boolean {
  return livePods === 0 && pools.size > 0 && [...pools.values()].every(({ replicas }) => replicas === 0);
}
