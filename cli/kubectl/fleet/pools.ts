import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { WhyContext } from '#core/reports/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Invocation } from '../invocation.ts';
import type { Column } from '../table.ts';
import { currentStatusOf, showObjectList } from './list-objects.ts';

/**
 * The `kubectl arpeggio pools` command: prints a table of WorkerPools with their ready and maximum pods, their busy
 * worker slots, and the reason for their state.
 */
export async function showPools(call: Invocation): Promise<number> {
  return showObjectList<WorkerPool & KubeObject>(call, 'pool', poolColumns);
}

export function poolColumns(contextIn: (namespace: string) => WhyContext): readonly Column<WorkerPool>[] {
  return [
    { title: 'POOL', of: ({ metadata }) => metadata.name },
    { title: 'QUEUES', of: ({ spec }) => spec.queues.join(',') },
    { title: 'READY', of: (pool) => readyText(currentStatusOf(pool, contextIn)) },
    { title: 'MOST', of: ({ spec }) => spec.autoscaling?.maxReplicas ?? spec.replicas ?? 1 },
    { title: 'BUSY', of: (pool) => busyText(currentStatusOf(pool, contextIn)) },
    { title: 'IMAGE', of: ({ spec, status }) => spec.image ?? status?.workload?.image, isWide: true },
    { title: 'DECISION', of: ({ status }) => status?.lastDecision?.reason, isWide: true },
    { title: 'WHY', of: (pool) => formatWhyOnOneLine(whyPool(pool, contextIn(pool.metadata.namespace))) },
  ];
}

function readyText({ readyReplicas, replicas = 0 }: WorkerPool['status'] = {}): string | undefined {
  return readyReplicas === undefined ? undefined : `${readyReplicas}/${replicas}`;
}

function busyText({ slots }: WorkerPool['status'] = {}): string | undefined {
  return slots && `${slots.busy}/${slots.busy + slots.free}`;
}
