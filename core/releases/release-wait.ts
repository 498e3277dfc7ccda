// Decides whether a run waits for the releases of its pools. The run records each release that it finds rolling out.
// It then waits until no pod of an older release can take a task, whichever releases follow.
import { formatDuration } from '../base/format-duration.ts';
import { msOf, secondsTimeOf } from '../base/iso-date.ts';
import { releaseLimits, type AwaitedRelease, type WaitForRelease } from '../resources/workflow/releases.ts';
import { pluralize } from '../why/why.ts';

/** How long a release may go without losing an older pod. It equals the default progress deadline of a Deployment. */
export const releaseStallMs = 600_000;
/** How long a pool may refuse a release. One apply may create a queue or a Secret after the pool that needs it. */
const refusalSettlesMs = 10_000;

/** What the operator observes of the releases of one WorkerPool. Releases are given by their ids. */
export interface PoolReleases {
  readonly pool: string;
  /** The release of the pool's spec. */
  readonly wanted: string;
  /** The release that the operator last applied to the Deployment. */
  readonly applied: string;
  /** The release of the Deployment's template. It differs from `applied` while an earlier one is restored. */
  readonly template: string;
  /** The pods that may take a task. */
  readonly pods: readonly { readonly release: string; readonly isReady: boolean }[];
  /** Whether old pods have made room for the release, and come back if it cannot start. */
  readonly mayRestore: boolean;
  /** Why the pods of `wanted` do not work. */
  readonly failure?: string | undefined;
  /** Why the pool creates no pods of `wanted`. */
  readonly refusal?: string | undefined;
  /** Whether Kubernetes reports that the rollout has exceeded its progress deadline. */
  readonly isOverdue: boolean;
}

export type OlderReleaseReason = 'ReleaseFailed' | 'ReleaseUndone' | 'ReleaseStalled';

interface Obstacle {
  readonly reason: 'RollingOut' | OlderReleaseReason;
  readonly message: string;
}

export interface ReleaseVerdict {
  /** The new value of `status.releases`. */
  readonly awaited: AwaitedRelease[];
  /** Why the run waits, and since when. Absent if it may go on. */
  readonly wait?: { readonly message: string; readonly sinceMs: number };
  /** Why the run goes on although older pods may take its tasks. */
  readonly older?: { readonly reason: OlderReleaseReason; readonly message: string };
}

/**
 * Adds the releases that are rolling out in `pools` to those that a run awaits. With `Required` it adds the others too,
 * because they may be undone while the run is in progress.
 */
export function withNewReleases(
  known: readonly AwaitedRelease[],
  pools: readonly PoolReleases[],
  { policy, nowMs }: { readonly policy: WaitForRelease; readonly nowMs: number },
): readonly AwaitedRelease[] {
  const kept = known.filter(({ replaces }) => replaces.length > 0);
  const since = secondsTimeOf(nowMs);
  const added = pools.flatMap(({ pool, wanted, template, pods, mayRestore, refusal }) => {
    const releases = new Set([template, ...pods.map(({ release }) => release)]);
    const replaces = [...releases].filter((release) => release !== wanted).slice(0, releaseLimits.replaced);
    const isAwaited = replaces.length > 0 || mayRestore || refusal !== undefined || policy === 'Required';
    if (!isAwaited || kept.some((each) => each.pool === pool)) return [];
    const before = known.find((each) => each.pool === pool && each.release === wanted);
    return [{ pool, release: wanted, olderPods: pods.length, since, progressAt: since, ...before, replaces }];
  });
  return [...kept, ...added].slice(0, releaseLimits.awaitedPools);
}

/** `poolNamed` returns undefined for a pool that is gone, which has no older pods either. */
export function judgeReleases(
  known: readonly AwaitedRelease[],
  poolNamed: (name: string) => PoolReleases | undefined,
  { policy, nowMs }: { readonly policy: WaitForRelease; readonly nowMs: number },
): ReleaseVerdict {
  const judged = known.map((each) => {
    const pool = poolNamed(each.pool);
    const olderPods = pool === undefined ? 0 : olderPodsOf(each, pool);
    const awaited = olderPods < each.olderPods ? { ...each, olderPods, progressAt: secondsTimeOf(nowMs) } : each;
    return { awaited, obstacle: pool && obstacleOf(awaited, pool, nowMs) };
  });
  const awaited = judged.map((each) => each.awaited);
  const obstacles = judged.flatMap(({ obstacle }) => obstacle ?? []);
  const message = obstacles.map((each) => each.message).join('; ');
  const givenUp = obstacles.flatMap(({ reason }) => (reason === 'RollingOut' ? [] : reason));
  const [reason] = givenUp;
  if (obstacles.length === 0) return { awaited };
  if (reason !== undefined && policy !== 'Required' && givenUp.length === obstacles.length)
    return { awaited, older: { reason, message: `the run may use older code, because ${message}` } };
  const sinceMs = Math.min(...awaited.map(({ since }) => msOf(since)));
  const lead = reason !== undefined && policy === 'Required' ? requiredLead : 'the run waits, because ';
  return { awaited, wait: { message: lead + message, sinceMs } };
}

/** Records in each release that the run has stopped waiting for it. */
export function withEndOfWait(awaited: readonly AwaitedRelease[], nowMs: number): AwaitedRelease[] {
  return awaited.map((each) => ({ ...each, until: secondsTimeOf(nowMs) }));
}

/** How long a run waited before its start. */
export function waitedMsOf(awaited: readonly AwaitedRelease[]): number {
  return Math.max(0, ...awaited.map(({ since, until = since }) => msOf(until) - msOf(since)));
}

const requiredLead = 'the run waits for a release that works, because spec.waitForRelease is Required and ';

/** Whether the message of a waiting run says that only a user can end the wait. */
export function waitsForWorkingRelease(message: string): boolean {
  return message.startsWith(requiredLead);
}

/** Once the pool has another release, only those that the awaited one replaced count as older. */
function isOlder({ release: awaited, replaces }: AwaitedRelease, { wanted }: PoolReleases, release: string): boolean {
  return wanted === awaited ? release !== awaited : replaces.includes(release);
}

function olderPodsOf(awaited: AwaitedRelease, pool: PoolReleases): number {
  return pool.pods.filter(({ release }) => isOlder(awaited, pool, release)).length;
}

function obstacleOf(awaited: AwaitedRelease, pool: PoolReleases, nowMs: number): Obstacle | undefined {
  if (!mayRunOlder(awaited, pool)) return undefined;
  const of = (reason: Obstacle['reason'], what: string): Obstacle => ({
    reason,
    message: `the release of WorkerPool ${pool.pool} ${what}`,
  });
  const idleMs = nowMs - msOf(awaited.progressAt);
  const failure = pool.failure ?? (idleMs >= refusalSettlesMs ? pool.refusal : undefined);
  if (failure !== undefined) return of('ReleaseFailed', `has failed: ${failure}`);
  if (isUndone(awaited, pool)) return of('ReleaseUndone', 'was undone');
  if (pool.isOverdue || idleMs >= releaseStallMs)
    return of('ReleaseStalled', `has made no progress for ${formatDuration(releaseStallMs)}`);
  const olderPods = olderPodsOf(awaited, pool);
  const left = olderPods === 0 ? 'no new pod is ready' : `${pluralize(olderPods, 'older pod')} can still take tasks`;
  return of('RollingOut', `is rolling out: ${left}`);
}

/** A pool without pods needs no wait: its first task starts a pod of the template. */
function mayRunOlder(awaited: AwaitedRelease, pool: PoolReleases): boolean {
  if (olderPodsOf(awaited, pool) > 0 || isOlder(awaited, pool, pool.template)) return true;
  if (pool.wanted !== awaited.release && awaited.replaces.length === 0) return false;
  return (pool.mayRestore || pool.refusal !== undefined) && !pool.pods.some(({ isReady }) => isReady);
}

/** The user has set an older spec again, or the operator has restored an older template. */
function isUndone(awaited: AwaitedRelease, pool: PoolReleases): boolean {
  const { wanted, applied, template } = pool;
  return isOlder(awaited, pool, wanted) || (applied === wanted && isOlder(awaited, pool, template));
}
