// Summarizes the ReplicaSets and pods of a WorkerPool for `desired/quota-rollout.ts`, and describes such a rollout for
// the pool's `Ready` condition. It is pure.
import { defined } from '#core/base/defined.ts';
import type { TemplateFailure } from '#core/resources/worker-pool/template-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { lacksClaimedDevices, type PodFacts } from '../../conditions/pod-facts.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import { findPoolProblem } from '../../conditions/pool-ready.ts';
import { judgeStuck } from '../../conditions/pool-stuck.ts';
import type { QuotaRollout, RolloutFacts } from '../../desired/quota-rollout.ts';
import { exceedsWholeQuota, isQuotaFull, quotaCauseIn } from '../../observed/diagnoses/quota-refusal.ts';
import { isOwnedBy, refusalOf, type ReplicaSet, type ReplicaSets } from '../../observed/diagnoses/replica-sets.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { isEndedPod, isLivePod, podFactsOf } from '../../observed/workers/pod-facts.ts';
import { storedFailureOf } from './template-verifier.ts';

/** How often Kubernetes recounts a quota by default. No event tells it that a stuck pod no longer counts. */
const quotaResyncMs = 300_000;

interface RolloutObservation {
  readonly sets: ReplicaSets;
  readonly pods: readonly Pod[];
  readonly podFacts: readonly PodFacts[];
  readonly replicas: number;
  readonly image: string;
  readonly removesFirst: boolean;
  /** While it is not, pods of any release may fail. */
  readonly isConnectionOpen: boolean;
  /** The name of the last ReplicaSet whose pods worked. */
  readonly lastWorking: string | undefined;
  /** Whether the operator's policy still allows the pods of a ReplicaSet. Default: yes. */
  readonly isAllowed?: (set: ReplicaSet) => boolean;
  readonly missingVolume?: TemplateFailure | undefined;
}

export function rolloutFactsOf(pool: WorkerPool, seen: RolloutObservation, nowMs: number): RolloutFacts {
  const { sets, pods, podFacts, replicas, removesFirst, lastWorking, isAllowed = () => true } = seen;
  const live = pods.filter(isLivePod);
  const terminating = pods.filter((pod) => !isEndedPod(pod) && countedUntilMs(pod) > nowMs);
  const isCurrent = (pod: Pod): boolean => isOwnedBy(pod, sets.current);
  const names = new Set(live.filter(isCurrent).map(({ metadata }) => metadata.name));
  const refusal = refusalOf(sets.current);
  const working = [...live, ...terminating].filter((pod) => podFactsOf(pod).isReady);
  const restorable = sets.earlier.filter(isAllowed);
  const previous =
    restorable.find((set) => working.some((pod) => isOwnedBy(pod, set))) ??
    restorable.find(({ metadata }) => metadata.name === lastWorking);
  return {
    replicas,
    removesFirst,
    current: { live: names.size, ready: working.filter(isCurrent).length, available: availableIn([sets.current]) },
    other: {
      live: live.length - names.size,
      available: availableIn(sets.earlier),
      terminating: terminating.filter((pod) => !isCurrent(pod)).length,
    },
    isDraining: terminating.length > 0,
    isUnscheduled: podFacts.some(({ name, schedulerMessage }) => names.has(name) && isLackOfRoom(schedulerMessage)),
    isOtherRefused: sets.earlier.some((set) => isQuotaFull(refusalOf(set))),
    ...defined({
      refusal: isQuotaFull(refusal) ? refusal : undefined,
      failure: failureOf(pool, { ...seen, podFacts: podFacts.filter(({ name }) => names.has(name)) }, nowMs),
      previous: previous?.metadata.name,
    }),
  };
}

/** A pod whose PersistentVolumeClaim is gone is unscheduled too, and would be so on an empty node. */
function isLackOfRoom(schedulerMessage = ''): boolean {
  return (
    /Insufficient|Too many pods|free ports|anti-affinity/.test(schedulerMessage) ||
    lacksClaimedDevices(schedulerMessage)
  );
}

/** Until when a quota counts a pod that is stuck terminating: one more grace period. NaN unless it is terminating. */
function countedUntilMs({ metadata: { deletionTimestamp = '', deletionGracePeriodSeconds = 0 } }: Pod): number {
  return Date.parse(deletionTimestamp) + deletionGracePeriodSeconds * 1_000 + quotaResyncMs;
}

function failureOf(pool: WorkerPool, seen: RolloutObservation, nowMs: number): TemplateFailure | undefined {
  if (!seen.isConnectionOpen) return undefined;
  const refusal = refusalOf(seen.sets.current);
  const facts = {
    namespace: pool.metadata.namespace,
    runtime: pool.spec.runtime,
    image: seen.image,
    pods: seen.podFacts,
    replicas: seen.replicas,
    readyReplicas: 0,
    isUpToDate: false,
    ...defined({ podsRefused: isQuotaFull(refusal) ? undefined : refusal }),
  };
  if (seen.removesFirst) {
    // Only errors count, never time: a node with devices, a large image and a model may each take very long.
    const problem = findPoolProblem({ ...facts, pods: facts.pods.map((pod) => ({ ...pod, silentForMs: 0 })) });
    const failure = problem ?? seen.missingVolume;
    return failure && storedFailureOf(failure);
  }
  if (seen.missingVolume !== undefined) return storedFailureOf(seen.missingVolume);
  const { stuck } = judgeStuck(facts, nowMs);
  return stuck === undefined || stuck.isStarting === true ? undefined : storedFailureOf(stuck);
}

function availableIn(sets: readonly ReplicaSet[]): number {
  return sets.reduce((sum, { status }) => sum + (status?.availableReplicas ?? 0), 0);
}

/** Undefined if the pool's pods tell what is wrong, or nothing is. */
export function rolloutProblemOf(
  { metadata: { name, namespace } }: WorkerPool,
  rollout: QuotaRollout | undefined,
  facts: RolloutFacts | undefined,
): PoolProblem | undefined {
  if (rollout === undefined) return undefined;
  const retry = `try again with kubectl rollout restart deployment/${name} -n ${namespace}`;
  const { step, failure } = rollout;
  if (failure === undefined) return facts && quotaProblemOf(facts, retry);
  const isBack = step === 'Restoring' && hasOnlyRestoredPods(facts);
  const message =
    `the release could not start (${failure.reason}): ${failure.message.replace(/\.$/, '')}. The old pods that made ` +
    `room for it ${isBack || step === 'Restored' ? 'were' : 'are being'} restored. Correct the pool, or ${retry}`;
  return {
    reason: failure.reason === 'PodsRefused' ? 'PodsRefused' : 'TemplateFailed',
    ...(isBack ? reportCause('PreviousTemplate', { detail: message }) : { message, ...quotaCauseIn(failure.message) }),
  };
}

function hasOnlyRestoredPods(facts: RolloutFacts | undefined): boolean {
  return facts?.removesFirst === true && facts.other.live === 0 && facts.failure === undefined;
}

function quotaProblemOf({ refusal, current, other, isDraining }: RolloutFacts, retry: string): PoolProblem | undefined {
  if (refusal === undefined || other.live + other.terminating === 0 || (current.live > 0 && !isDraining))
    return undefined;
  const effect = exceedsWholeQuota(refusal)
    ? `One new pod needs more than the whole quota. Change spec.resources, or have the quota raised and ${retry}`
    : 'An old pod makes room for the new one as soon as it has finished its tasks';
  return {
    reason: 'PodsRefused',
    message: `the quota has no room for a pod of the release: ${refusal}. ${effect}`,
    ...quotaCauseIn(refusal),
  };
}
