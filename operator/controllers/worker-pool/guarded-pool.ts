// Gathers what `ReleaseGuard` needs to know about a WorkerPool's Deployment, its pods and the other pools on its queues.
import { isMemoryDeath } from '#core/pools/death-cause.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import { lastRestartOf } from '../../desired/quota-rollout.ts';
import { containerEndsOf } from '../../observed/diagnoses/container-terminations.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import { releaseOfPod, releaseOfTemplate, templateHashOf } from '../../observed/releases/release.ts';
import { appSourcesOf } from '../../observed/releases/template-sources.ts';
import { poolsNaming } from '../../observed/serving-pools.ts';
import { isLivePod, workerContainerOf } from '../../observed/workers/pod-facts.ts';
import type { PoolObservation } from './pool-observation.ts';
import type { GuardedPool } from './release-guard.ts';

/** A container is in a crash loop if its last run was this short, and ended within Kubernetes' longest backoff. */
const crashLoop = { maxRunMs: 60_000, maxBackoffMs: 360_000 };

export function guardedPoolOf(
  pool: WorkerPool,
  { deployment }: PoolObservation,
  reflectors: Reflectors,
  nowMs: number,
): Omit<GuardedPool, 'image' | 'restoreProblem'> {
  const { namespace, name } = pool.metadata;
  const release = templateHashOf(pool.spec);
  const siblings = poolsNaming(reflectors, namespace, pool.spec.queues).flatMap(({ metadata, status }) =>
    metadata.name === name || !status?.releaseHealth ? [] : { pool: metadata.name, health: status.releaseHealth },
  );
  if (deployment === undefined) return { siblings, restartedAt: undefined };
  const sources = appSourcesOf(deployment).map((source) => `${source.kind} ${source.name}`);
  const pods = reflectors.pods.group(keyOf(pool)).filter((pod) => releaseOfPod(pod, deployment) === release);
  return {
    siblings,
    restartedAt: lastRestartOf(deployment),
    sources: releaseOfTemplate(deployment, deployment) === release ? sources : undefined,
    memoryKills: hasStarted(pool, release) ? pods.reduce((sum, pod) => sum + memoryKillsOf(pod, nowMs), 0) : 0,
  };
}

/** A release whose pods run out of memory before they are ready cannot start, which has its own verdict. */
function hasStarted({ status }: WorkerPool, release: string): boolean {
  const { hash, state } = { ...status?.template };
  return hash === release && state !== 'Unverified' && state !== 'Failed';
}

function memoryKillsOf(pod: Pod, nowMs: number): number {
  const { cause = '', fromMs = 0, untilMs = 0 } = { ...containerEndsOf(pod, false).at(-1) };
  const isLooping = untilMs - fromMs < crashLoop.maxRunMs && nowMs - untilMs < crashLoop.maxBackoffMs;
  if (!isLivePod(pod) || !isLooping || !isMemoryDeath(cause)) return 0;
  const { restartCount = 0, state } = { ...workerContainerOf(pod) };
  return restartCount + Number(state?.running === undefined);
}
