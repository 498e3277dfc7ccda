import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Telemetry } from '#core/telemetry/telemetry.ts';
import type { PoolReconcileResult } from './pool-reconcile-result.ts';

/**
 * Counts a scale-up or scale-down of a WorkerPool in the metrics. Call it after the Deployment's replica count has
 * changed.
 */
export function reportResize(
  { metadata }: WorkerPool,
  { deployment, seen, verdict }: PoolReconcileResult,
  telemetry: Telemetry | undefined,
): void {
  const isScaleUp = (deployment?.spec?.replicas ?? 0) > seen.currentReplicas;
  telemetry?.poolScaled(metadata, isScaleUp ? 'up' : 'down', verdict.reason);
}
