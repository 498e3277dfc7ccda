// Selects the expected work that would expire while a pod starts from zero. It gets one pod ahead, also without
// `startAhead`, under a prediction of its own.
import { parseDurationMs } from '#core/base/duration.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { ExpectedWork } from './expected-work.ts';

/**
 * Assumed until a start has been measured. Waiting for that would not do: RabbitMQ deletes an expired task, and its pod
 * may then be removed before it is ready.
 */
const assumedStartMs = 180_000;
/** The ends of the ids of such predictions. The pod that measures the start time does not use up the later budget. */
const idSuffix = /:expires(-unmeasured)?$/;

/** How long such a prediction may have its pod. */
export function expiringLimitMsOf(startMs = assumedStartMs): number {
  return 2 * startMs;
}

/** Whether a pool needs these predictions: it may be at zero, and its `startAhead` does not already cover the work. */
export function startsForExpiring({ autoscaling, paused }: WorkerPoolSpec, startMs: number | undefined): boolean {
  if (autoscaling === undefined || paused === true) return false;
  const { minReplicas, startAhead = '', startBeforeExpiry = true } = autoscaling;
  return startBeforeExpiry && minReplicas === 0 && (parseDurationMs(startAhead) ?? 0) < expiringLimitMsOf(startMs);
}

/** The margin is for noticing the task, and for the half of all starts that take longer than usual. */
export function wouldExpire({ source, expiresAfterMs = 0 }: ExpectedWork, startMs = assumedStartMs): boolean {
  return source !== 'History' && expiresAfterMs > 0 && expiresAfterMs < 1.25 * startMs + 2_000;
}

export function expiringWorkIn(
  expected: readonly ExpectedWork[],
  startMs: number | undefined,
): readonly ExpectedWork[] {
  const suffix = startMs === undefined ? ':expires-unmeasured' : ':expires';
  return expected
    .filter((each) => wouldExpire(each, startMs))
    .map((each) => ({ ...each, id: each.id + suffix, work: `${each.work} (which would expire while a pod starts)` }));
}

export function isForExpiry({ id }: { readonly id: string }): boolean {
  return idSuffix.test(id);
}
