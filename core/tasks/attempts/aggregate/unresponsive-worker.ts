// Decides what happens to a worker that has stopped writing attempt events (workers' reports of task starts and ends):
// whether its running attempts count as lost, and whether the operator forgets it. Also adds the cause of a worker's
// death to attempts that were lost before it was known.
import type { DeathCause } from '#core/pools/death-cause.ts';
import { eventTimes } from '../attempt-event.ts';
import { endedAttempt, lostOutcomeOf, restartedText, type TrackedWorker } from './track-worker.ts';
import type { EndedAttempt } from './recorded-attempt.ts';

/**
 * A busy worker that has missed three snapshots of its running attempts is considered dead, unless its lease says
 * otherwise.
 */
export const unresponsiveAfterMs = 3 * eventTimes.snapshotIntervalMs;

export interface WorkerLiveness {
  readonly hasPod: boolean;
  /** Whether its lease says that it has tasks. Undefined while leases are unknown. */
  readonly isBusy: boolean | undefined;
  /** Whether the broker still lists messages for its pod. A pod that is only cut off keeps them, and runs their tasks. */
  readonly holdsMessages?: () => boolean;
  /**
   * Since when the operator has read the attempt record without interruption. A lack of events before that proves
   * nothing.
   */
  readonly listeningSinceMs: number;
  readonly nowMs: number;
  /**
   * Returns the cause of death of the worker that started in this pod at this time. If the cause is unknown, the result
   * or the function itself is undefined.
   */
  readonly causeOf?: (startedAtMs: number) => DeathCause | undefined;
}

export interface LivenessVerdict {
  /** Undefined if the worker is to be forgotten. */
  readonly worker: TrackedWorker | undefined;
  readonly ended: readonly EndedAttempt[];
  /** Attempts that were already counted as lost, now with their cause. */
  readonly explained?: readonly EndedAttempt[];
}

/** Checks a worker whose events have all been read. Returns undefined if nothing changes. */
export function judgeLiveness(worker: TrackedWorker, liveness: WorkerLiveness): LivenessVerdict | undefined {
  return addLateCause(worker, liveness) ?? abandonUnresponsive(worker, liveness);
}

/**
 * Ends lost attempts again, now with their cause and one millisecond later, because the later of two ends is the one
 * shown.
 */
function addLateCause(
  { unexplained, ...worker }: TrackedWorker,
  liveness: WorkerLiveness,
): LivenessVerdict | undefined {
  const cause = unexplained && liveness.causeOf?.(unexplained.startedAtMs);
  if (unexplained === undefined || cause === undefined) return undefined;
  const explained = unexplained.attempts.map((each) => ({
    ...each,
    ...lostOutcomeOf(restartedText, each.endedAtMs + 1, cause),
  }));
  return { worker, ended: [], explained };
}

function abandonUnresponsive(worker: TrackedWorker, liveness: WorkerLiveness): LivenessVerdict | undefined {
  const { hasPod, isBusy, listeningSinceMs, nowMs, causeOf } = liveness;
  const lostAttempts = (what: string): readonly EndedAttempt[] =>
    worker.running.map((attempt) =>
      endedAttempt(attempt, worker.at, lostOutcomeOf(what, nowMs, causeOf?.(worker.startedAtMs))),
    );
  const hadPod = worker.at.image !== '';
  if (hadPod && !hasPod && isBusy !== true)
    return { worker: undefined, ended: lostAttempts('the worker pod terminated') };
  const isUnresponsive = nowMs - Math.max(worker.heardAtMs, listeningSinceMs) >= unresponsiveAfterMs;
  if (!isUnresponsive || isBusy !== false) return undefined;
  if (!hasPod) return { worker: undefined, ended: lostAttempts('the worker stopped reporting') };
  if (worker.running.length === 0 || isOnlyCutOff(worker, liveness)) return undefined;
  return { worker: { ...worker, running: [] }, ended: lostAttempts('the worker stopped reporting') };
}

function isOnlyCutOff({ startedAtMs }: TrackedWorker, { holdsMessages, causeOf }: WorkerLiveness): boolean {
  return causeOf?.(startedAtMs) === undefined && holdsMessages?.() === true;
}
