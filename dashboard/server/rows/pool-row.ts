// Converts a WorkerPool to the compact row that the dashboard's server streams to browsers.
import { defined } from '#core/base/defined.ts';
import type { WorkerPool, WorkerPoolSpec, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import { withWorkload } from '#core/resources/worker-pool/workload-ref.ts';
import { failedEntries } from '#core/reports/why/pools/beat-trouble.ts';
import { describeScalingDecision } from '#core/reports/why/pools/scaling-decision-text.ts';
import type { ObservedPool } from '#core/reports/why/why.ts';
import type { PoolRow } from '../../messages.ts';
import { identityOf, isConditionTrue, rowMetadataOf, rowSentenceOf } from './row-fields.ts';

export function poolRow(pool: WorkerPool): PoolRow {
  const { spec, status = {} } = pool;
  const { conditions, readyReplicas: ready, slots } = status;
  return {
    ...rowMetadataOf(pool),
    isReady: isConditionTrue(conditions, 'Ready'),
    isPaused: spec.paused === true,
    queues: spec.queues,
    seen: observedPoolOf(withWorkload(pool)),
    ...(spec.celery?.beat === undefined ? {} : { hasBeat: true }),
    ...replicaLimitsOf(spec),
    ...defined({ ready, busy: slots?.busy }),
    ...decisionOf(status),
  };
}

function observedPoolOf({ metadata, spec, status = {} }: WorkerPool): ObservedPool {
  const { queues, paused, autoscaling, accelerator } = spec;
  const celery = spec.celery && defined({ app: spec.celery.app });
  const { conditions, replicas, readyReplicas, slots, ahead, startup, ejections, unusedPods } = status;
  // Include only the beat entries that failed. The others change with every run, and no list shows them.
  const failed = failedEntries(status.beat);
  const beat = failed.length === 0 ? undefined : { entryCount: failed.length, entries: [...failed] };
  return {
    metadata: identityOf(metadata),
    spec: {
      queues,
      ...defined({ paused, autoscaling, accelerator, replicas: spec.replicas, celery, image: celery && spec.image }),
    },
    status: defined({
      conditions,
      replicas,
      readyReplicas,
      slots,
      beat,
      workload: status.workload,
      ahead,
      startup,
      ejections,
      unusedPods,
      expiredTasks: status.expiredTasks,
      podStart: status.podStart,
      gpuUse: status.gpuUse,
      releaseHealth: status.releaseHealth?.verdict && status.releaseHealth,
      recentFailures: status.recentFailures,
    }),
  };
}

function replicaLimitsOf({ autoscaling, replicas = 1 }: WorkerPoolSpec): Pick<PoolRow, 'min' | 'max'> {
  return { min: autoscaling?.minReplicas ?? replicas, max: autoscaling?.maxReplicas ?? replicas };
}

function decisionOf({
  lastDecision,
  adaptive,
}: WorkerPoolStatus): Partial<Pick<PoolRow, 'desired' | 'decision' | 'decidedAt'>> {
  if (lastDecision === undefined) return {};
  const { replicas: desired, at: decidedAt } = lastDecision;
  const decision = rowSentenceOf(describeScalingDecision(lastDecision, adaptive !== undefined));
  return { desired, decidedAt, ...defined({ decision }) };
}
