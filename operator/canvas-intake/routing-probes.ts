// Before a canvas that a client sent can start, the operator must learn from a Celery worker how the app routes its
// tasks. If no worker has answered, the operator starts a pod just to ask it. This module chooses the pool for that
// pod, and decides when to stop waiting for the answer.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { StuckPool } from '../conditions/pool-stuck.ts';
import { canHavePods } from '../observed/workers/worker-groups.ts';
import { workerReplyTimeoutMs } from './declared-task-options.ts';

/** How long to wait for a ready pod, which may need a new node and a large image. */
export const podStartTimeoutMs = 600_000;

/** A waiting canvas calls `next` every few seconds. After this time without a call, no canvas is waiting any more. */
const abandonedAfterMs = 60_000;
/** How long until pools that could not be queried are tried again. */
export const probeRetryIntervalMs = 3_600_000;

/** A pool whose app has not reported how it routes its tasks. */
export interface UnreportedPool {
  readonly pool: WorkerPool;
  readonly app: string;
  readonly hasReadyPod: boolean;
  readonly stuck: StuckPool | undefined;
}

export type ProbeDecision =
  /** Canvases wait for a pod of this pool. `isNew` is true if the wait has just begun. */
  | { readonly waitsFor: WorkerPool; readonly isNew: boolean }
  /** Canvases stop waiting. One clause for each pool says why it cannot be queried. */
  | { readonly failures: readonly string[] };

interface StartedProbe {
  readonly atMs: number;
  readySinceMs?: number | undefined;
}

/** Chooses the next pool to query: one at a time, the cheapest first, and each for a limited time. */
export class RoutingProbes {
  /** The probes that have been started, by pool and app. */
  readonly #started = new Map<string, StartedProbe>();
  /** When the recorded probes expire, so that all pools are tried again. */
  #forgetAtMs = Infinity;
  #hasGivenUp = false;

  /**
   * Returns the pool to wait for, or why none can be queried. `unreported` has all unreported pools of the connection.
   */
  next(unreported: readonly UnreportedPool[], nowMs: number): ProbeDecision {
    if (nowMs >= this.#forgetAtMs) this.#started.clear();
    const decision = this.#choose(unreported, nowMs);
    const givesUp = 'failures' in decision;
    if (!givesUp || !this.#hasGivenUp) this.#forgetAtMs = nowMs + (givesUp ? probeRetryIntervalMs : abandonedAfterMs);
    this.#hasGivenUp = givesUp;
    return decision;
  }

  #choose(unreported: readonly UnreportedPool[], nowMs: number): ProbeDecision {
    const keys = new Set(unreported.map(keyOf));
    for (const key of this.#started.keys()) if (!keys.has(key)) this.#started.delete(key);
    const failures: string[] = [];
    for (const each of unreported.toSorted((one, other) => costOf(one) - costOf(other))) {
      const known = this.#started.get(keyOf(each));
      const started = known ?? { atMs: nowMs };
      started.readySinceMs ??= each.hasReadyPod ? nowMs : undefined;
      const failure = obstacleOf(each) ?? describeTimeout(started, nowMs);
      if (failure === undefined) {
        this.#started.set(keyOf(each), started);
        return { waitsFor: each.pool, isNew: known === undefined };
      }
      failures.push(`WorkerPool ${each.pool.metadata.name} ${failure}`);
    }
    return { failures };
  }
}

function keyOf({ pool, app }: UnreportedPool): string {
  return `${pool.metadata.uid} ${app}`;
}

function costOf({ pool, hasReadyPod, stuck }: UnreportedPool): number {
  if (hasReadyPod) return 0;
  return (acceleratorOf(pool) === undefined ? 1 : 2) + (stuck?.condition === 'PodsSchedulable' ? 2 : 0);
}

/** An unschedulable pod is no obstacle, because a cluster autoscaler may be adding a node. */
function obstacleOf({ pool, stuck, hasReadyPod }: UnreportedPool): string | undefined {
  if (hasReadyPod) return undefined;
  if (!canHavePods(pool)) return 'is paused or limited to 0 pods';
  return stuck?.condition === 'Ready' && stuck.isStarting !== true ? `cannot run a pod (${stuck.reason})` : undefined;
}

function describeTimeout({ atMs, readySinceMs }: StartedProbe, nowMs: number): string | undefined {
  if (readySinceMs !== undefined)
    return nowMs - readySinceMs < workerReplyTimeoutMs
      ? undefined
      : `has not answered for ${formatDuration(workerReplyTimeoutMs)}`;
  return nowMs - atMs < podStartTimeoutMs ? undefined : `has had no ready pod for ${formatDuration(podStartTimeoutMs)}`;
}
