// Summarizes a WorkerPool, its Deployment and its pods for the runs that wait for its release.
import type { PoolReleases } from '#core/releases/release-wait.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { TemplateStatus } from '#core/resources/worker-pool/template-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { usesPreviousTemplate } from '#core/why/pools/previous-template.ts';
import { keyOf } from '#io/kube/object.ts';
import { appliedReleaseOf } from '../../desired/keep-template.ts';
import { rolloutIn } from '../../desired/quota-rollout.ts';
import { isOwnedBy } from '../diagnoses/replica-sets.ts';
import type { Deployment, Pod } from '../observed-objects.ts';
import type { Reflectors } from '../reflectors.ts';
import { isEndedPod, isLivePod, podFactsOf } from '../workers/pod-facts.ts';
import { releaseOfPod, releaseOfTemplate, wantedReleaseOf } from './release.ts';

/**
 * A worker takes no task once it has its SIGTERM, but may drain for hours. Nothing reports when the kubelet has sent
 * the signal, so a pod that is being deleted counts for this long.
 */
const signalledWithinMs = 10_000;

/** Undefined while the pool has no Deployment from which its releases can be read. */
export function poolReleasesOf(pool: WorkerPool, reflectors: Reflectors, nowMs: number): PoolReleases | undefined {
  const deployment = reflectors.deployments.get(keyOf(pool));
  const applied = appliedReleaseOf(deployment);
  if (deployment === undefined || applied === undefined || !isOwnedBy(deployment, pool)) return undefined;
  const wanted = wantedReleaseOf(pool, reflectors);
  const pods = reflectors.pods.group(keyOf(pool)).filter((pod) => mayTakeTasks(pod, nowMs));
  return {
    pool: pool.metadata.name,
    wanted,
    applied,
    template: releaseOfTemplate(deployment, deployment),
    pods: pods.map((pod) => ({
      release: releaseOfPod(pod, deployment),
      isReady: isLivePod(pod) && podFactsOf(pod).isReady,
    })),
    // A restart is restored too, but to the same release.
    mayRestore: rolloutIn(deployment)?.previous !== undefined && !isVerified(pool, wanted),
    isOverdue: applied === wanted && hasExceededDeadline(deployment),
    ...(pool.status?.template?.hash === wanted && troublesOf(pool, applied === wanted)),
  };
}

function mayTakeTasks(pod: Pod, nowMs: number): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  if (deletionTimestamp === undefined || isEndedPod(pod)) return isLivePod(pod);
  return nowMs < Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000 + signalledWithinMs;
}

function isVerified({ status }: WorkerPool, release: string): boolean {
  return status?.template?.hash === release && status.template.state === 'Verified';
}

function hasExceededDeadline({ metadata, status = {} }: Deployment): boolean {
  const isCurrent = status.observedGeneration === metadata.generation;
  return isCurrent && status.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded') === true;
}

/** Call it only if the pool's status describes the wanted release. */
function troublesOf({ status = {} }: WorkerPool, isApplied: boolean): Pick<PoolReleases, 'failure' | 'refusal'> {
  const problem = status.conditions?.find((each) => each.type === 'Ready' && each.status === 'False');
  const refusal = !isApplied || usesPreviousTemplate(problem) ? problem?.message : undefined;
  return { refusal, failure: status.template && failureOf(status.template, problem) };
}

function failureOf({ state, failure }: TemplateStatus, problem: Condition | undefined): string | undefined {
  if (state === 'Unverified' || state === 'Verified') return undefined;
  return (failure ?? problem)?.message ?? `its status.template.state is ${state}`;
}
