import type { WorkerPool } from '#core/resources/worker-pool.ts';
import type { Telemetry } from '#core/telemetry/telemetry.ts';
import type { PoolPass } from './pool-pass.ts';

/**
 * Counts a scale-up or scale-down of a WorkerPool in the metrics. Call it after the Deployment's replica count has
 * changed.
 */
export function reportResize(
  { metadata }: WorkerPool,
  { deployment, seen, verdict }: PoolPass,
  telemetry: Telemetry | undefined,
): void {
  const isMore = (deployment?.spec?.replicas ?? 0) > seen.currentReplicas;
  telemetry?.poolScaled(metadata, isMore ? 'up' : 'down', verdict.reason);
}
