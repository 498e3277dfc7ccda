// Computes the `BeatSending` condition of a WorkerPool, which says whether a pod of the pool is sending the app's
// Celery beat schedule and, if not, why. The beat controller calls it.
import { truncateText } from '#core/base/truncate.ts';
import type { StoredBeatState, BeatStatus } from '#core/resources/worker-pool/beat-status.ts';
import type { BeatSendingReason } from '#core/resources/worker-pool/beat-sending-reasons.ts';
import { failedEntriesText } from '#core/reports/why/pools/beat-trouble.ts';
import type { Verdict } from './condition-list.ts';
import type { PoolReadyFacts } from './pool-ready-facts.ts';
import { findPoolProblem } from './pool-ready.ts';

export const beatConditionType = 'BeatSending';

/**
 * The inputs of the condition. The inherited fields describe the beat's Deployment and pods, not those of the workers.
 */
export interface BeatFacts extends Omit<PoolReadyFacts, 'replicas' | 'readyReplicas' | 'isUpToDate'> {
  readonly pool: string;
  readonly app: string;
  /** The beat's state in Redis. Absent if Redis could not be read. */
  readonly reading?: StoredBeatState;
  /** The new `status.beat`. Absent if Redis could not be read. */
  readonly beat?: BeatStatus;
  /** Describes the pods outside of pools that run a beat of the same app. */
  readonly otherBeats?: readonly string[];
  /** Describes a pod of the followed Deployment, for whose end the beat of an attached pool waits. */
  readonly followedPod?: string | undefined;
}

/** Returns the `BeatSending` condition for what was observed. */
export function judgeBeatSending(facts: BeatFacts): Verdict {
  const { reading, pool, app } = facts;
  const fault = findPoolProblem({ ...facts, container: 'beat', replicas: 1, readyReplicas: 0, isUpToDate: true });
  const problem = fault?.message ?? describeUnscheduledPod(facts);
  if (reading?.sender === undefined) return { ...noSenderVerdict(facts, problem), causes: fault?.causes };
  const pod = truncateText(reading.sender.pod, 253);
  const other = truncateText(reading.sender.pool, 63);
  if (other !== pool) {
    const advice = 'remove celery.beat from one of the pools; if they are different apps, give each its own connection';
    return verdict(
      'False',
      'SentByOtherPool',
      `pod ${pod} of pool ${other} is already running Celery beat for ${app}: ${advice}`,
    );
  }
  const { trouble } = reading.sender;
  if (trouble !== '') return verdict('False', 'BrokerRefuses', `in pod ${pod}, ${truncateText(trouble, 600)}`);
  if (problem !== undefined)
    return verdict('True', 'OldPodSends', `pod ${pod} is sending the scheduled tasks, but ${problem}`);
  return sendingVerdict(pod, facts);
}

function sendingVerdict(pod: string, { beat, otherBeats = [] }: BeatFacts): Verdict {
  if (otherBeats.length > 0) {
    const message =
      `pod ${pod} is sending the scheduled tasks, and a second beat of the app runs in ${otherBeats.slice(0, 3).join(' and ')}. ` +
      'If it uses the same broker, every entry is sent twice: stop it, or remove spec.celery.beat';
    return verdict('True', 'SecondBeat', message);
  }
  const failed = failedEntriesText(beat);
  return verdict(
    'True',
    'Sending',
    `pod ${pod} is sending the scheduled tasks${failed === undefined ? '' : `, but ${failed}`}`,
  );
}

function noSenderVerdict({ reading, pods, followedPod }: BeatFacts, problem: string | undefined): Verdict {
  // A ready pod may be able to reach Redis although the operator cannot.
  if (reading === undefined && pods.some(({ isReady }) => isReady))
    return verdict(
      'Unknown',
      'BeatUnknown',
      problem ?? 'the Redis that stores the state of the beat schedule is not responding',
    );
  if (problem !== undefined) return verdict('False', 'BeatCannotRun', problem);
  if (followedPod !== undefined && pods.some(({ isReady }) => isReady))
    return verdict(
      'False',
      'Standby',
      `${followedPod} runs the same beat; the pool's sends once all such pods are gone`,
    );
  return verdict(
    'False',
    'BeatStarting',
    'no pod is running Celery beat yet; entries that are due will be sent once it has started',
  );
}

function describeUnscheduledPod({ pods }: BeatFacts): string | undefined {
  const pod = pods.find(({ isUnscheduled }) => isUnscheduled);
  if (pod === undefined) return undefined;
  const advice = 'Check nodeSelector, tolerations and resources in spec.celery.beat';
  return (
    `pod ${pod.name} cannot be scheduled: ` +
    `${pod.schedulerMessage ?? `it is blocked by ${pod.gate ?? 'a scheduling gate'}.`} ${advice}`
  );
}

function verdict(status: Verdict['status'], reason: BeatSendingReason, message: string): Verdict {
  return { type: beatConditionType, status, reason, message };
}
