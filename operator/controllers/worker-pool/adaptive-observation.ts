// Derives from the observation of a WorkerPool what the adaptive policy needs beyond the demand: which pods can work,
// which are starting, and how long a start takes.
import type { PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import type { AdaptiveFacts, PodBlocker } from '#core/pools/scaling/adaptive/measurements.ts';
import { typicalStartMs } from '#core/pools/scaling/pod-start-time.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import { isQuotaFull } from '../../observed/diagnoses/quota-refusal.ts';
import { refusalOf } from '../../observed/diagnoses/replica-sets.ts';
import { canWork } from './pod-start-timer.ts';
import type { PoolObservation } from './pool-observation.ts';

/** A pod that usually starts in seconds may have to pull its image first. */
const minOverdueMs = 60_000;
/** `Ready` has only its latest transition. A pod that became ready later than this may have been ready before. */
const maxUnwatchedStartMs = 600_000;

interface Measured extends Pick<AdaptiveFacts, 'done' | 'claimedPods'> {
  readonly podStart: PodStart | undefined;
}

export function adaptiveFactsOf(
  seen: PoolObservation,
  { podStart, ...measured }: Measured,
  nowMs: number,
): AdaptiveFacts {
  const isWorking = ({ name, isReady }: PodFacts): boolean => isReady && canWork(name, seen);
  const starting = seen.pods.filter((pod) => !isWorking(pod));
  // A pod that has no node yet has its whole start before it.
  const ageOf = ({ isUnscheduled, createdAtMs = nowMs }: PodFacts): number => (isUnscheduled ? 0 : nowMs - createdAtMs);
  const unresponsive = seen.unresponsive?.pods.length ?? 0;
  const startMs = typicalStartMs(podStart) ?? startMsOf(seen.pods.filter(isWorking));
  return {
    ...measured,
    // Without queues there is no work to keep a pod for.
    ...(seen.queues.ok ? seen.queueLimits : { usableSlots: 0 }),
    // Unresponsive pods count as ready, and their slots as closed.
    readyPods: seen.pods.length - starting.length + unresponsive,
    startingForMs: starting.map(ageOf).sort((one, other) => other - one),
    startMs,
    blockedBy: findBlocker(seen, starting, startMs, nowMs),
  };
}

/** Where an autoscaler adds nodes, a pod is unschedulable for a part of every start. That blocks nothing. */
function findBlocker(
  { deployment, pods, currentReplicas }: PoolObservation,
  starting: readonly PodFacts[],
  startMs: number | undefined,
  nowMs: number,
): PodBlocker | undefined {
  // The extra pods of a rollout are not missed.
  if (pods.length - starting.length >= currentReplicas) return undefined;
  const refusal = deployment && refusalOf(deployment);
  if (refusal !== undefined) return isQuotaFull(refusal) ? 'Quota' : 'Refused';
  const olderThan = (ms: number): readonly PodFacts[] =>
    starting.filter(({ createdAtMs = nowMs, unreadySinceMs = createdAtMs }) => nowMs - unreadySinceMs >= ms);
  if (olderThan(startMs ?? 0).some(({ isUnscheduled }) => isUnscheduled)) return 'Unschedulable';
  return olderThan(Math.max(minOverdueMs, 2 * (startMs ?? Infinity))).length > 0 ? 'NotStarting' : undefined;
}

/** The start time by Kubernetes' timestamps, for pods whose start no operator has watched. */
function startMsOf(pods: readonly PodFacts[]): number | undefined {
  const times = pods.flatMap(({ restarts, createdAtMs, readySinceMs }) =>
    restarts > 0 || createdAtMs === undefined || readySinceMs === undefined ? [] : [readySinceMs - createdAtMs],
  );
  const shortestMs = Math.min(...times);
  return shortestMs > maxUnwatchedStartMs ? undefined : Math.max(0, shortestMs);
}
