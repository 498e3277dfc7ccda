// Decides when a run with `waitForRelease: OrFail` fails because of a release: at once if that is undone, and after a
// grace period if its pods cannot start.
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import { truncateText } from '#core/base/truncate.ts';
import { releaseLimits, type AwaitedRelease } from '#core/resources/workflow/releases.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { areOlderPodsBack, isOlder, mayRunOlder, type PoolReleases } from './older-pods.ts';

/** How long a fault must last. The kubelet restarts a crashed container three times within that. */
const faultGraceMs = 60_000;
/** The same for a fault that often passes by itself. It equals the kubelet's longest back-off. */
const transientFaultGraceMs = 300_000;

export interface FailureContext {
  readonly nowMs: number;
  /** The run's `status.stuckPool`: its tasks wait for this pool, and no other pool takes them. */
  readonly stuckPool?: string | undefined;
}

/** Returns the release with its current `failingSince` and `failure`. A failure is final. */
export function withFailure(known: AwaitedRelease, pool: PoolReleases, context: FailureContext): AwaitedRelease {
  if (known.failure !== undefined) return known;
  const { failingSince = secondsTimeOf(context.nowMs), ...awaited } = known;
  const failed = (what: string): AwaitedRelease => ({
    ...awaited,
    failure: truncateText(`the release of WorkerPool ${pool.pool} ${what}`, releaseLimits.failureCharacters),
  });
  if (isUndone(awaited, pool)) return failed('was undone');
  const fault = faultOf(awaited, pool, context);
  if (fault === undefined) return awaited;
  const graceMs = fault.isOftenTransient ? transientFaultGraceMs : faultGraceMs;
  const hasLasted = context.nowMs - msOf(failingSince) >= graceMs;
  return hasLasted ? failed(`could not start: ${fault.message}`) : { ...awaited, failingSince };
}

/**
 * An older template ends only a run that may have queued tasks. Before that, it may remain from an earlier try of a
 * release that the user has just restarted.
 */
export function isUndone(awaited: AwaitedRelease, pool: PoolReleases): boolean {
  if (pool.isOff === true) return false;
  return isOlder(awaited, pool, pool.restored ?? pool.wanted) || areOlderPodsBack(awaited, pool);
}

/**
 * Whether pods of `release` would be too old for tasks that a run with `OrFail` has sent, or may yet send. That ends
 * when the run has recorded its failure, and has no task in flight.
 */
export function mustWithdrawBefore(
  { releases = [], running = 0, finishedAt }: Pick<WorkflowStatus, 'releases' | 'running' | 'finishedAt'>,
  pool: Pick<PoolReleases, 'pool' | 'wanted'>,
  release: string,
): boolean {
  const awaited = releases.find((each) => each.pool === pool.pool);
  const hasStartedWithOrFail = awaited?.until !== undefined && awaited.retryFailed !== undefined;
  if (!hasStartedWithOrFail || finishedAt !== undefined || !isOlder(awaited, pool, release)) return false;
  return running > 0 || releases.every(({ failure }) => failure === undefined);
}

/** A pool without older pods cannot run older code. Its fault matters only if the run's tasks wait for it. */
function faultOf(awaited: AwaitedRelease, pool: PoolReleases, { stuckPool }: FailureContext): PoolReleases['fault'] {
  if (pool.isOff === true) return undefined;
  if (awaited.until === undefined) return mayRunOlder(awaited, pool) ? pool.fault : undefined;
  const hasNeverStarted = pool.wanted === awaited.release && pool.failure !== undefined;
  return hasNeverStarted && stuckPool === pool.pool ? pool.fault : undefined;
}
