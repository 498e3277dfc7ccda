// Decides whether a run waits for the releases of its pools. The run records each release that it finds rolling out.
// It then waits until no pod of an older release can take a task, whichever releases follow.
import { formatDuration } from '#core/base/format-duration.ts';
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import { releaseLimits, type AwaitedRelease, type WaitForRelease } from '#core/resources/workflow/releases.ts';
import { pluralize, type CauseReport } from '#core/reports/why/why.ts';
import { areOlderPodsBack, isOlder, isRestored, mayRunOlder, olderPodsOf, type PoolReleases } from './older-pods.ts';
import { isUndone, withFailure, type FailureContext } from './release-failure.ts';

/** How long a release may go without losing an older pod. It equals the default progress deadline of a Deployment. */
export const releaseStallMs = 600_000;
/** How long a pool may refuse a release. One apply may create a queue or a Secret after the pool that needs it. */
const refusalSettlesMs = 10_000;

export type OlderReleaseReason = 'ReleaseFailed' | 'ReleaseUndone' | 'ReleaseStalled';

interface Obstacle {
  readonly pool: string;
  readonly reason: 'RollingOut' | OlderReleaseReason;
  readonly message: string;
}

export interface ReleaseVerdict {
  /** The new value of `status.releases`. */
  readonly awaited: AwaitedRelease[];
  /** Why the run waits, and since when. Absent if it may go on. */
  readonly wait?: CauseReport & { readonly sinceMs: number };
  /** Why the run must fail. Only with `OrFail`. */
  readonly failure?: string;
  /** Set with `failure`: whether a result that arrives now may come from an older pod. */
  readonly hasOlderPods?: boolean;
  /** Why the run goes on although older pods may take its tasks. */
  readonly older?: { readonly reason: OlderReleaseReason; readonly message: string };
}

export interface WaitContext extends FailureContext {
  readonly policy: WaitForRelease;
}

/**
 * Adds the releases that are rolling out in `pools` to those that a run awaits. With `OrFail` and `Required` it adds the
 * others too, because they may be undone while the run is in progress.
 */
export function withNewReleases(
  known: readonly AwaitedRelease[],
  pools: readonly PoolReleases[],
  { policy, nowMs }: WaitContext,
): readonly AwaitedRelease[] {
  const wasUndone = (each: AwaitedRelease): boolean =>
    policy === 'OrFail' && pools.some((pool) => pool.pool === each.pool && isUndone(each, pool));
  const kept = known.filter((each) => awaitsPods(each) || wasUndone(each));
  const since = secondsTimeOf(nowMs);
  const added = pools.flatMap((pool) => {
    const found = releaseToAwait(pool, policy);
    const isAwaited = awaitsPods(found) || pool.mayRestore || pool.refusal !== undefined || policy !== 'Preferred';
    if (!isAwaited || kept.some((each) => each.pool === pool.pool)) return [];
    const before = known.find((each) => each.pool === pool.pool && each.release === found.release);
    return [{ olderPods: pool.pods.length, since, progressAt: since, ...before, ...found }];
  });
  return [...kept, ...added].slice(0, releaseLimits.awaitedPools);
}

function awaitsPods({ replaces, restarts }: Pick<AwaitedRelease, 'replaces' | 'restarts'>): boolean {
  return replaces.length > 0 || restarts !== undefined;
}

/** With `OrFail`, a run that arrives after an undo awaits the restored release, as the pool's owner has asked. */
function releaseToAwait(pool: PoolReleases, policy: WaitForRelease) {
  const { wanted, template, pods } = pool;
  const release = (policy === 'OrFail' ? pool.restored : undefined) ?? wanted;
  const allBut = (ids: readonly string[], ...current: string[]): string[] =>
    [...new Set(ids)].filter((id) => !current.includes(id)).slice(0, releaseLimits.replaced);
  const replaces = allBut([template, ...pods.map((pod) => pod.release)], release, wanted);
  const earlier = policy === 'OrFail' ? allBut(pool.earlier ?? [], release, wanted, ...replaces) : [];
  const podRestarts = pods.flatMap((pod) => (pod.release === release ? (pod.restart ?? '') : []));
  const restarts = release === wanted ? allBut(podRestarts, pool.restart ?? '') : [];
  return {
    pool: pool.pool,
    release,
    replaces,
    ...(earlier.length > 0 && { earlier }),
    ...(restarts.length > 0 && { restarts }),
    ...(release !== wanted && { undone: wanted }),
  };
}

/** `poolNamed` returns undefined for a pool that is gone with all its pods. */
export function judgeReleases(
  known: readonly AwaitedRelease[],
  poolNamed: (name: string) => PoolReleases | undefined,
  context: WaitContext,
): ReleaseVerdict {
  const { policy, nowMs } = context;
  const judged = known.map((each) => {
    const pool = poolNamed(each.pool);
    const olderPods = pool === undefined ? 0 : olderPodsOf(each, pool);
    const counted = olderPods < each.olderPods ? { ...each, olderPods, progressAt: secondsTimeOf(nowMs) } : each;
    const awaited = pool !== undefined && policy === 'OrFail' ? withFailure(counted, pool, context) : counted;
    return { awaited, pool, obstacle: pool && obstacleOf(awaited, pool, context) };
  });
  const awaited = judged.map((each) => each.awaited);
  const obstacles = judged.flatMap(({ obstacle }) => obstacle ?? []);
  const failure = awaited.find((each) => each.failure !== undefined)?.failure;
  if (failure !== undefined) {
    const hasOlderPods = judged.some((each) => each.pool !== undefined && areOlderPodsBack(each.awaited, each.pool));
    return { awaited: withEndOfWait(awaited, nowMs), failure, hasOlderPods };
  }
  if (obstacles.length === 0) return policy === 'OrFail' ? passed(awaited, nowMs) : { awaited };
  return blocked(awaited, obstacles, policy);
}

function passed(awaited: readonly AwaitedRelease[], nowMs: number): ReleaseVerdict {
  const pool = awaited.find(({ undone }) => undone !== undefined)?.pool;
  const message = `the run uses older code, because the release of WorkerPool ${pool} was undone before the run arrived`;
  const older = pool === undefined ? {} : { older: { reason: 'ReleaseUndone', message } as const };
  return { awaited: withEndOfWait(awaited, nowMs), ...older };
}

function blocked(awaited: AwaitedRelease[], obstacles: readonly Obstacle[], policy: WaitForRelease): ReleaseVerdict {
  const message = obstacles.map((each) => each.message).join('; ');
  const givenUp = obstacles.flatMap(({ reason }) => (reason === 'RollingOut' ? [] : reason));
  const [reason] = givenUp;
  if (reason !== undefined && policy !== 'Required' && givenUp.length === obstacles.length)
    return { awaited, older: { reason, message: `the run may use older code, because ${message}` } };
  const sinceMs = Math.min(...awaited.map(({ since }) => msOf(since)));
  const causes = obstacles.map(({ pool }) => ({ reason: 'AwaitsRelease', pool }));
  if (reason === undefined || policy !== 'Required')
    return { awaited, wait: { message: `the run waits, because ${message}`, causes, sinceMs } };
  const required = `the run waits for a release that works, because spec.waitForRelease is Required and ${message}`;
  return { awaited, wait: { message: required, causes: [{ reason: 'RequiredReleaseFailed' }, ...causes], sinceMs } };
}

/** Records in each release that the run has stopped waiting for it. */
export function withEndOfWait(awaited: readonly AwaitedRelease[], nowMs: number): AwaitedRelease[] {
  return awaited.map((each) => ({ until: secondsTimeOf(nowMs), ...each }));
}

/** How long a run waited before its start. The wait of a retry does not count, because the deadline is already running. */
export function waitedMsOf(awaited: readonly AwaitedRelease[]): number {
  const ofStart = awaited.filter(({ retryFailed = 0 }) => retryFailed === 0);
  return Math.max(0, ...ofStart.map(({ since, until = since }) => msOf(until) - msOf(since)));
}

function obstacleOf(awaited: AwaitedRelease, pool: PoolReleases, { policy, nowMs }: WaitContext): Obstacle | undefined {
  if (!mayRunOlder(awaited, pool)) return undefined;
  if (policy === 'OrFail' && (awaited.until !== undefined || pool.isOff === true)) return undefined;
  const [reason, what] = (policy === 'OrFail' ? undefined : setbackOf(awaited, pool, nowMs)) ?? [
    'RollingOut',
    `is rolling out: ${describeRollout(awaited, pool)}`,
  ];
  const message =
    pool.wanted === ''
      ? `WorkerPool ${pool.pool} was deleted, and ${olderPodsOf(awaited, pool)} of its pods can still take tasks`
      : `the release of WorkerPool ${pool.pool} ${what}`;
  return { pool: pool.pool, reason, message };
}

/** Why `Preferred` stops waiting. */
function setbackOf(
  awaited: AwaitedRelease,
  pool: PoolReleases,
  nowMs: number,
): readonly [OlderReleaseReason, string] | undefined {
  const idleMs = nowMs - msOf(awaited.progressAt);
  const failure = pool.failure ?? (idleMs >= refusalSettlesMs ? pool.refusal : undefined);
  if (failure !== undefined) return ['ReleaseFailed', `has failed: ${failure}`];
  if (isOlder(awaited, pool, pool.wanted) || isRestored(awaited, pool)) return ['ReleaseUndone', 'was undone'];
  const isStalled = pool.isOverdue || idleMs >= releaseStallMs;
  return isStalled ? ['ReleaseStalled', `has made no progress for ${formatDuration(releaseStallMs)}`] : undefined;
}

function describeRollout(awaited: AwaitedRelease, pool: PoolReleases): string {
  const olderPods = olderPodsOf(awaited, pool);
  const left = olderPods === 0 ? 'no new pod is ready' : `${pluralize(olderPods, 'older pod')} can still take tasks`;
  if (awaited.failingSince === undefined) return left;
  return `${left}, and the run will fail unless this passes: ${pool.fault?.message}`;
}
