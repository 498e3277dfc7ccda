// Decides which pods of a WorkerPool are older than the release that a run awaits: those that the user had asked to
// replace when the run arrived, by a release, by a restart or by deleting their pool.
import type { AwaitedRelease } from '#core/resources/workflow/releases.ts';

/** The release of a pod whose pool was deleted. */
export const deletedRelease = 'deleted';

export interface PodRelease {
  readonly release: string;
  /** The restart for which the pod was created. */
  readonly restart?: string | undefined;
  readonly isReady: boolean;
}

/** What the operator observes of the releases of one WorkerPool. Releases are given by their ids. */
export interface PoolReleases {
  readonly pool: string;
  /** The release of the pool's spec. */
  readonly wanted: string;
  /** The release that the operator last applied to the Deployment. */
  readonly applied: string;
  /** The release of the Deployment's template. It differs from `applied` while an earlier one is restored. */
  readonly template: string;
  /** The release that the operator restores, because `wanted` has failed its tasks. */
  readonly restored?: string | undefined;
  /** The releases that the pool had before `wanted`, as far as they are known. */
  readonly earlier?: readonly string[];
  /** The last restart that the user has asked for. */
  readonly restart?: string | undefined;
  /** The pods that may take a task. */
  readonly pods: readonly PodRelease[];
  /** Whether the pool is paused or has a fixed size of zero, and has no pod left. */
  readonly isOff?: boolean;
  /** Whether old pods have made room for the release, and come back if it cannot start. */
  readonly mayRestore: boolean;
  /** Why the pods of `wanted` do not work. */
  readonly failure?: string | undefined;
  /** Why the pool creates no pods of `wanted`. */
  readonly refusal?: string | undefined;
  /** What keeps the pool's new pods from starting right now. Unlike `failure`, it ends with those pods. */
  readonly fault?: { readonly message: string; readonly isOftenTransient: boolean } | undefined;
  /** Whether Kubernetes reports that the rollout has exceeded its progress deadline. */
  readonly isOverdue: boolean;
}

/** Once the pool has another release, only those that came before the awaited one count as older. */
export function isOlder(awaited: AwaitedRelease, { wanted }: Pick<PoolReleases, 'wanted'>, release: string): boolean {
  return wanted === awaited.release ? release !== wanted : cameBefore(awaited, release);
}

function cameBefore({ replaces, earlier = [] }: AwaitedRelease, release: string): boolean {
  return replaces.includes(release) || earlier.includes(release);
}

export function olderPodsOf(awaited: AwaitedRelease, pool: PoolReleases): number {
  const { restarts = [] } = awaited;
  const awaitsRestart = ({ restart = '' }: PodRelease): boolean =>
    restart !== (pool.restart ?? '') && restarts.includes(restart);
  return pool.pods.filter(
    (pod) => pod.release === deletedRelease || isOlder(awaited, pool, pod.release) || awaitsRestart(pod),
  ).length;
}

/** A pool without pods needs no wait: its first task starts a pod of the template. */
export function mayRunOlder(awaited: AwaitedRelease, pool: PoolReleases): boolean {
  if (olderPodsOf(awaited, pool) > 0 || isOlder(awaited, pool, pool.template)) return true;
  if (pool.wanted !== awaited.release && (awaited.replaces.length === 0 || 'undone' in awaited)) return false;
  return (pool.mayRestore || pool.refusal !== undefined) && !pool.pods.some(({ isReady }) => isReady);
}

/** Whether the operator has restored an older template. */
export function isRestored(awaited: AwaitedRelease, pool: PoolReleases): boolean {
  return pool.applied === pool.wanted && isOlder(awaited, pool, pool.template);
}

/** Whether older pods have returned, or are about to, since the run started. */
export function areOlderPodsBack(awaited: AwaitedRelease, pool: PoolReleases): boolean {
  if (awaited.until === undefined || pool.isOff === true) return false;
  const isBack = (release: string): boolean => release !== deletedRelease && cameBefore(awaited, release);
  return isRestored(awaited, pool) || isBack(pool.template) || pool.pods.some(({ release }) => isBack(release));
}
