// Determines from their leases what the workers of a pool support: which version of the key rules (`perKey`, `unique`),
// and worker-driven runs (small canvases whose workers send each next step). Workers may be older than the operator.
import { keyRulesVersions } from '#core/compat/key-rules-version.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { conditionOf } from '#core/why/why.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import type { Pod } from '../observed/observed-objects.ts';
import { isLivePod } from '../observed/workers/pod-facts.ts';

/** The version that the newest workers of a pool support. */
export function keyRulesVersionOf(pool: WorkerPool, pods: readonly Pod[], leases: readonly WorkerLease[]): number {
  const reported = reportedVersions(pods.filter(isLivePod), leases);
  return reported.length > 0 ? Math.max(...reported) : rememberedVersion(pool);
}

/** Whether a pool has a worker of 0.4.0, even one that is terminating, or will start one. */
export function hasFirstVersionWorker(pool: WorkerPool, pods: readonly Pod[], leases: readonly WorkerLease[]): boolean {
  return [...reportedVersions(pods, leases), keyRulesVersionOf(pool, pods, leases)].includes(keyRulesVersions.first);
}

function reportedVersions(pods: readonly Pod[], leases: readonly WorkerLease[]): readonly number[] {
  const uids = new Set(pods.map(({ metadata }) => metadata.uid));
  return leases
    .filter(({ podUid }) => uids.has(podUid))
    .map(({ keyRulesVersion = keyRulesVersions.none }) => keyRulesVersion);
}

/**
 * While no worker runs, status remembers what the pool's custom image supports. Otherwise each new task would start all
 * its pods. New Celery pods always get this operator's launcher.
 */
function rememberedVersion(pool: WorkerPool): number {
  const { metadata, spec, status } = pool;
  const hasCustomImage = spec.runtime !== 'Celery' && spec.image !== undefined;
  if (!hasCustomImage || status?.observedGeneration !== metadata.generation) return keyRulesVersions.current;
  // An operator of 0.4.0 wrote only the reason.
  const wasTooOld = conditionOf(pool, 'Ready')?.reason === 'WorkersTooOld';
  return status.keyRulesVersion ?? (wasTooOld ? keyRulesVersions.none : keyRulesVersions.current);
}

/** Whether all workers of a pool can continue worker-driven runs. Undefined for a custom image that has not run yet. */
export function continuesCanvases(
  pool: WorkerPool,
  pods: readonly Pod[],
  leases?: readonly WorkerLease[],
): boolean | undefined {
  const { metadata, spec, status = {} } = pool;
  // Without a reading of the leases, the running pods may be of any release.
  if (leases === undefined && pods.length > 0) return status.continuesCanvases;
  const uids = new Set(pods.map((pod) => pod.metadata.uid));
  const poolLeases = leases?.filter(({ podUid }) => uids.has(podUid)) ?? [];
  if (poolLeases.length > 0) return poolLeases.every((lease) => lease.continuesCanvases === true);
  if (spec.runtime === 'Celery' || spec.image === undefined) return true;
  return status.observedGeneration === metadata.generation ? status.continuesCanvases : undefined;
}
