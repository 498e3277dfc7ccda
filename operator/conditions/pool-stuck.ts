// Decides whether a WorkerPool is stuck, meaning that it cannot run the pods that it requests. Other pools that serve
// the same queues then scale up to do its share of the work.
import { formatDuration } from '#core/base/format-duration.ts';
import { notAttachedRemedy, notAttachedText } from '#core/celery/launcher-protocol.ts';
import { usesPreviousTemplate } from '#core/reports/why/pools/previous-template.ts';
import type { Verdict } from './condition-list.ts';
import type { PodFacts } from './pod-facts.ts';
import { judgePodsSchedulable } from './pods-schedulable.ts';
import type { PoolProblem, PoolReadyFacts } from './pool-ready-facts.ts';
import { findDownServer, findPoolProblem } from './pool-ready.ts';
import { restartingUntilMs } from './restarting-workers.ts';

/** Why a pool cannot run the pods that it requests. */
export interface StuckPool extends Omit<PoolProblem, 'reason'> {
  /** The condition of the WorkerPool that shows the problem. */
  readonly condition: 'Ready' | 'PodsSchedulable';
  readonly reason: string;
  /** The number of pods that are ready despite the problem. */
  readonly running: number;
  /**
   * Set if the pods are only slow to start, for example because of a large image. Other pools do the work meanwhile,
   * but nothing is wrong yet.
   */
  readonly isStarting?: boolean;
}

export interface StuckVerdict {
  /** `Unknown`: no pod shows whether the pool can run. */
  readonly state: 'Stuck' | 'Able' | 'Unknown';
  readonly stuck?: StuckPool;
  /** When the verdict may change even if nothing else does. */
  readonly recheckAtMs?: number;
}

/**
 * How long a pod may be unschedulable. A cluster autoscaler that can add a node has started to do so by then. Tasks
 * then go to other pools without waiting for the node.
 */
const schedulingTimeoutMs = 60_000;
/**
 * How long a pod may take to start before other pools may do the work. Large images take longer to pull, but their pods
 * still start.
 */
const slowStartAfterMs = 30_000;
/** A pod that is not ready after this time is considered hung, because no image pull takes that long. */
const hungAfterMs = 600_000;
/** How long a worker that crashed repeatedly must run before it counts as ready. */
const stableAfterMs = 30_000;

/** Problems with these reasons say nothing about the pool's pods. */
const reasonsUnrelatedToPods: ReadonlySet<string | undefined> = new Set([
  'ConnectionNotReady',
  'QueueNotFound',
  'QueuesWithDifferentConnections',
  'Deleting',
]);

/** Decides whether a pool can run the pods that it requests. Other pools leave work to it only if it can. */
export function judgeStuck(facts: PoolReadyFacts, nowMs: number): StuckVerdict {
  const { problem, ...ofPods } = facts;
  if (usesPreviousTemplate(problem)) return judgeStuck(ofPods, nowMs);
  if (reasonsUnrelatedToPods.has(problem?.reason)) return { state: 'Unknown' };
  const pods = facts.pods.map((pod) => (isRecoveringFromCrashes(pod, nowMs) ? { ...pod, isReady: false } : pod));
  const running = pods.filter(({ isReady }) => isReady).length;
  const later = facts.pods
    .flatMap((pod) => [...verdictChangeTimesMs(pod), restartingUntilMs(pod) ?? 0])
    .concat(facts.rejection?.recheckAtMs ?? [])
    .filter((atMs) => atMs > nowMs);
  const recheck = later.length === 0 ? {} : { recheckAtMs: Math.min(...later) };
  const found = findStuckCause({ ...facts, pods }, nowMs);
  if (found !== undefined) return { state: 'Stuck', stuck: { ...found, running }, ...recheck };
  return { state: running > 0 ? 'Able' : 'Unknown', ...recheck };
}

/**
 * Changes the reason of a pool's `Ready` condition from `Progressing` to `Stuck` or `PartlyStuck` if its missing pods
 * are not going to start.
 */
export function withStuck(ready: Verdict, { stuck }: StuckVerdict): Verdict {
  if (ready.reason !== 'Progressing' || stuck === undefined || stuck.isStarting === true) return ready;
  // A worker that has just recovered from a crash loop is ready, although other pools do not rely on it yet.
  if (stuck.condition === 'Ready' && stuck.reason !== 'Progressing') return ready;
  return {
    ...ready,
    reason: ready.status === 'True' ? 'PartlyStuck' : 'Stuck',
    message: stuck.message,
    causes: stuck.causes,
  };
}

function findStuckCause(facts: PoolReadyFacts, nowMs: number): Omit<StuckPool, 'running'> | undefined {
  const problem = findPoolProblem(facts);
  if (problem !== undefined) return { condition: 'Ready', ...problem };
  if (facts.unresponsive !== undefined)
    return { condition: 'Ready', reason: 'WorkerUnresponsive', ...facts.unresponsive };
  if (facts.lostGpu !== undefined) return { condition: 'Ready', reason: 'GpuLost', ...facts.lostGpu };
  const downServer = findDownServer(facts.pods);
  if (downServer !== undefined) return { condition: 'Ready', reason: 'ServerDown', ...downServer };
  if (facts.rejection !== undefined) {
    const { message, causes } = facts.rejection;
    return { condition: 'Ready', reason: 'Progressing', message, causes };
  }
  const unschedulable = facts.pods.filter(
    ({ unscheduledSinceMs = nowMs }) => nowMs - unscheduledSinceMs >= schedulingTimeoutMs,
  );
  if (unschedulable.length > 0) {
    const { reason, message, causes } = judgePodsSchedulable(facts.pods);
    return { condition: 'PodsSchedulable', reason, message, causes };
  }
  return findLatePod(facts, nowMs);
}

function findLatePod(facts: PoolReadyFacts, nowMs: number): Omit<StuckPool, 'running'> | undefined {
  const [late] = facts.pods
    .filter(({ isReady, isUnscheduled }) => !isReady && !isUnscheduled)
    .map((pod) => ({ ...pod, forMs: nowMs - (startingSinceMs(pod) ?? nowMs) }))
    // A pod that is loading is slow, but never hung.
    .map((pod) => (pod.isLoading === true ? { ...pod, forMs: Math.min(pod.forMs, slowStartAfterMs) } : pod))
    .sort((one, other) => other.forMs - one.forMs);
  if (late === undefined || late.forMs < slowStartAfterMs) return undefined;
  const isStarting = late.forMs < hungAfterMs;
  const since = formatDuration(isStarting ? slowStartAfterMs : hungAfterMs);
  const message = `pod ${late.name} has not been ready for ${since}: see kubectl describe pod -n ${facts.namespace} ${late.name}`;
  if (isStarting) return { condition: 'Ready', reason: 'Progressing', message, isStarting };
  return {
    condition: 'Ready',
    reason: 'Progressing',
    message: message + adviceForStartScript(late),
    ...(late.downServer && { message: late.downServer.message, causes: late.downServer.causes }),
  };
}

/** A supervisor restarts a worker that fails without the launcher. From outside, that looks like a slow script. */
function adviceForStartScript({ isAttached }: PodFacts): string {
  return isAttached === true ? `. If its log has the text ${notAttachedText}: ${notAttachedRemedy}` : '';
}

/**
 * Since when the worker has not been ready, else when the pod was created. A crashed worker restarts in the same pod,
 * which may be old.
 */
function startingSinceMs({ unreadySinceMs, createdAtMs }: PodFacts): number | undefined {
  return unreadySinceMs ?? createdAtMs;
}

function isRecoveringFromCrashes({ restarts, isReady, readySinceMs = 0 }: PodFacts, nowMs: number): boolean {
  return isReady && restarts > 1 && nowMs - readySinceMs < stableAfterMs;
}

function verdictChangeTimesMs(pod: PodFacts): readonly number[] {
  const { isReady, restarts, readySinceMs, unscheduledSinceMs } = pod;
  if (isReady) return restarts > 1 && readySinceMs !== undefined ? [readySinceMs + stableAfterMs] : [];
  if (unscheduledSinceMs !== undefined) return [unscheduledSinceMs + schedulingTimeoutMs];
  const sinceMs = startingSinceMs(pod);
  return sinceMs === undefined ? [] : [sinceMs + slowStartAfterMs, sinceMs + hungAfterMs];
}
