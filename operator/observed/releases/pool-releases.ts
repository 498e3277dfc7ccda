// Summarizes a WorkerPool, its Deployment and its pods for the runs that wait for its release.
import { releasesBefore } from '#core/pools/releases/release-history.ts';
import { deletedRelease, type PoolReleases } from '#core/pools/releases/older-pods.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { TemplateStatus } from '#core/resources/worker-pool/template-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { maxRestartLength } from '#core/resources/worker-pool/workload-ref.ts';
import { usesPreviousTemplate } from '#core/reports/why/pools/previous-template.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { keyOf } from '#io/kube/object.ts';
import { launcherReasons } from '../../conditions/unusable-image.ts';
import { appliedReleaseOf } from '../../desired/keep-template.ts';
import { lastRestartOf, restartedAtAnnotation, rolloutIn } from '../../desired/quota-rollout.ts';
import { isOwnedBy } from '../diagnoses/replica-sets.ts';
import type { Deployment, Pod } from '../observed-objects.ts';
import type { Reflectors } from '../reflectors.ts';
import { isEndedPod, isLivePod, podFactsOf } from '../workers/pod-facts.ts';
import { canHavePods } from '../workers/worker-groups.ts';
import { outlivesDeployment, releaseOfPod, releaseOfTemplate, wantedReleaseOf } from './release.ts';

/**
 * A worker takes no task once it has its SIGTERM, but may drain for hours. Nothing reports when the kubelet has sent
 * the signal, so a pod that is being deleted counts for this long.
 */
const signalledWithinMs = 10_000;

/** The reasons of the condition `Ready` which say that a pod of the current template cannot start. */
const podFaultReasons: ReadonlySet<string> = new Set([
  ...launcherReasons,
  'ContainerConfigError',
  'ContainerCrashing',
  'GpuUnusable',
  'ImagePullFailed',
  'PythonMissing',
  'SideContainerFailing',
]);

type PoolName = Pick<WorkerPool['metadata'], 'namespace' | 'name'>;

/** What may be more recent than the caches. */
export interface CurrentPool {
  readonly pool: WorkerPool;
  readonly deployment: Deployment | undefined;
  /** A restart of the Deployment that the pool follows, which its own Deployment has yet to get. */
  readonly pendingRestart?: string | undefined;
}

export function poolReleasesOf(current: CurrentPool, reflectors: Reflectors, nowMs: number): PoolReleases {
  const { pool, deployment } = current;
  const { namespace, name } = pool.metadata;
  const wanted = wantedReleaseOf(pool, reflectors);
  const applied = appliedReleaseOf(deployment);
  if (deployment === undefined || applied === undefined || !isOwnedBy(deployment, pool))
    return withoutDeployment({ namespace, name }, wanted, reflectors, nowMs);
  const pods = reflectors.pods.group(keyOf(pool)).filter((pod) => mayTakeTasks(pod, nowMs));
  const restart = current.pendingRestart ?? lastRestartOf(deployment);
  return {
    pool: name,
    wanted,
    applied,
    template: releaseOfTemplate(deployment, deployment),
    ...historyOf(pool, wanted, restart),
    restart: restartIdOf(restart),
    pods: pods.map((pod) => ({
      release: outlivesDeployment(pod, deployment) ? deletedRelease : releaseOfPod(pod, deployment),
      restart: restartIdOf(pod.metadata.annotations?.[restartedAtAnnotation]),
      isReady: isLivePod(pod) && podFactsOf(pod).isReady,
    })),
    isOff: !canHavePods(pool) && pods.length === 0,
    mayRestore: mayRestore(pool, deployment, wanted),
    isOverdue: applied === wanted && hasExceededDeadline(deployment),
    ...(pool.status?.template?.hash === wanted && troublesOf(pool, deployment, applied === wanted)),
  };
}

/** Undefined once none of the pods of a deleted pool can take a task. */
export function deletedPoolReleasesOf(name: PoolName, reflectors: Reflectors, nowMs: number): PoolReleases | undefined {
  const releases = withoutDeployment(name, '', reflectors, nowMs);
  return releases.pods.length === 0 ? undefined : releases;
}

/** A Deployment without an owner was orphaned on purpose, so nobody has asked to replace its pods. */
function withoutDeployment(name: PoolName, wanted: string, reflectors: Reflectors, nowMs: number): PoolReleases {
  const key = `${name.namespace}/${name.name}`;
  const deployment = reflectors.deployments.get(key);
  const isOrphaned = deployment !== undefined && deployment.metadata.ownerReferences === undefined;
  const pods = reflectors.pods
    .group(key)
    .filter((pod) => !isOrphaned && pod.metadata.ownerReferences !== undefined && mayTakeTasks(pod, nowMs))
    .map(() => ({ release: deletedRelease, isReady: false }));
  return { pool: name.name, wanted, applied: wanted, template: wanted, pods, mayRestore: false, isOverdue: false };
}

/** Users write the annotation, and status has a limit for it. */
function restartIdOf(restartedAt: string | undefined): string | undefined {
  return restartedAt?.slice(0, maxRestartLength);
}

/** A restart ends an undo, also before the pool's status says so. */
function historyOf(
  { status }: WorkerPool,
  wanted: string,
  restart?: string,
): Pick<PoolReleases, 'earlier' | 'restored'> {
  const { release, verdict, previous, restartedAt } = { ...status?.releaseHealth };
  const isUndone = release === wanted && verdict === 'Undone' && restartedAt === restart;
  return { earlier: releasesBefore(status?.releaseHealth, wanted), restored: isUndone ? previous?.release : undefined };
}

function mayTakeTasks(pod: Pod, nowMs: number): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  if (deletionTimestamp === undefined || isEndedPod(pod)) return isLivePod(pod);
  return nowMs < Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000 + signalledWithinMs;
}

/** A restart is restored too, but to the same release. */
function mayRestore({ status }: WorkerPool, deployment: Deployment, wanted: string): boolean {
  const isVerified = status?.template?.hash === wanted && status.template.state === 'Verified';
  return rolloutIn(deployment)?.previous !== undefined && !isVerified;
}

function hasExceededDeadline({ metadata, status = {} }: Deployment): boolean {
  const isCurrent = status.observedGeneration === metadata.generation;
  return isCurrent && status.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded') === true;
}

/** Call it only if the pool's status describes the wanted release. */
function troublesOf(
  pool: WorkerPool,
  deployment: Deployment,
  isApplied: boolean,
): Pick<PoolReleases, 'failure' | 'refusal' | 'fault'> {
  const { template, conditions } = { ...pool.status };
  const problem = conditions?.find((each) => each.type === 'Ready' && each.status === 'False');
  const refusal = !isApplied || usesPreviousTemplate(problem) ? problem?.message : undefined;
  const isGivenUp = refusal !== undefined || rolloutIn(deployment)?.failure !== undefined;
  const fault = isGivenUp
    ? problem && { message: problem.message, isOftenTransient: false }
    : podFaultOf(pool, deployment);
  return { refusal, fault, failure: template && failureOf(template, problem) };
}

/**
 * `status.template.failure` outlives its pod, so the condition `Ready` must confirm it. A pod that waits for a node has
 * no fault. A pull is often retried with success, a Secret often arrives after the pool that reads it, and the first
 * pods of a pool often start before their database.
 */
function podFaultOf(pool: WorkerPool, deployment: Deployment): PoolReleases['fault'] {
  const { template } = { ...pool.status };
  const { reason, message = '' } = { ...conditionOf(pool, 'Ready') };
  if (isHung(pool)) return { message, isOftenTransient: true };
  if (reason === undefined || !(podFaultReasons.has(reason) || reason === template?.failure?.reason)) return undefined;
  const isNewPool = deployment.metadata.annotations?.['deployment.kubernetes.io/revision'] === '1';
  return { message, isOftenTransient: isNewPool || ['ImagePullFailed', 'ContainerConfigError'].includes(reason) };
}

/** Whether a pod has a node, but has neither started nor failed for a long time, as when a volume is missing. */
function isHung(pool: WorkerPool): boolean {
  const reasons = [conditionOf(pool, 'Ready')?.reason, pool.status?.template?.failure?.reason];
  const isStuck = reasons.includes('Stuck') || reasons.includes('PartlyStuck');
  return isStuck && conditionOf(pool, 'PodsSchedulable')?.status !== 'False';
}

function failureOf({ state, failure }: TemplateStatus, problem: Condition | undefined): string | undefined {
  if (state === 'Unverified' || state === 'Verified') return undefined;
  return (failure ?? problem)?.message ?? `its status.template.state is ${state}`;
}
