// Before a sent canvas can start, the operator must learn from a Celery worker how the app routes its tasks. If no
// worker has answered, this module chooses the pool that starts a pod for that purpose, and decides when to stop
// waiting.
import { durationText } from '#core/base/duration-text.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import type { StuckPool } from '../../conditions/pool-stuck.ts';
import { canHavePods } from '../../observed/crews.ts';
import { patienceMs } from './task-options.ts';

/** How long to wait for a ready pod, which may need a new node and a large image. */
export const startWithinMs = 600_000;

/** A waiting canvas calls `next` every few seconds. After this time without a call, no canvas is waiting any more. */
const abandonedMs = 60_000;
/** How long until pools that could not be queried are tried again. */
export const askAgainMs = 3_600_000;

/** A pool whose app has not reported how it routes its tasks. */
export interface SilentPool {
  readonly pool: WorkerPool;
  readonly app: string;
  readonly hasReadyPod: boolean;
  readonly stuck: StuckPool | undefined;
}

export type Inquiry =
  /** Canvases wait for a pod of this pool. `isNew` is true if the wait has just begun. */
  | { readonly waitsFor: WorkerPool; readonly isNew: boolean }
  /** Canvases stop waiting. One clause for each pool says why it cannot be queried. */
  | { readonly failures: readonly string[] };

interface Begun {
  readonly atMs: number;
  readySinceMs?: number | undefined;
}

/** Chooses the next pool to query: one at a time, the cheapest first, and each for a limited time. */
export class AppInquiries {
  /** The probes that have been started, by pool and app. */
  readonly #begun = new Map<string, Begun>();
  /** When the recorded probes expire, so that all pools are tried again. */
  #forgetAtMs = Infinity;
  #hasGivenUp = false;

  /**
   * Returns the pool to wait for, or why none can be queried. `unreported` has all unreported pools of the connection.
   */
  next(silent: readonly SilentPool[], nowMs: number): Inquiry {
    if (nowMs >= this.#forgetAtMs) this.#begun.clear();
    const inquiry = this.#choose(silent, nowMs);
    const givesUp = 'failures' in inquiry;
    if (!givesUp || !this.#hasGivenUp) this.#forgetAtMs = nowMs + (givesUp ? askAgainMs : abandonedMs);
    this.#hasGivenUp = givesUp;
    return inquiry;
  }

  #choose(silent: readonly SilentPool[], nowMs: number): Inquiry {
    const keys = new Set(silent.map(keyOf));
    for (const key of this.#begun.keys()) if (!keys.has(key)) this.#begun.delete(key);
    const failures: string[] = [];
    for (const each of silent.toSorted((one, other) => costOf(one) - costOf(other))) {
      const known = this.#begun.get(keyOf(each));
      const begun = known ?? { atMs: nowMs };
      begun.readySinceMs ??= each.hasReadyPod ? nowMs : undefined;
      const failure = obstacleOf(each) ?? lateness(begun, nowMs);
      if (failure === undefined) {
        this.#begun.set(keyOf(each), begun);
        return { waitsFor: each.pool, isNew: known === undefined };
      }
      failures.push(`WorkerPool ${each.pool.metadata.name} ${failure}`);
    }
    return { failures };
  }
}

function keyOf({ pool, app }: SilentPool): string {
  return `${pool.metadata.uid} ${app}`;
}

function costOf({ pool, hasReadyPod, stuck }: SilentPool): number {
  if (hasReadyPod) return 0;
  return (pool.spec.accelerator === undefined ? 1 : 2) + (stuck?.condition === 'PodsSchedulable' ? 2 : 0);
}

/** An unschedulable pod is no obstacle, because a cluster autoscaler may be adding a node. */
function obstacleOf({ pool, stuck, hasReadyPod }: SilentPool): string | undefined {
  if (hasReadyPod) return undefined;
  if (!canHavePods(pool)) return 'may have no pod';
  return stuck?.condition === 'Ready' && stuck.isStarting !== true ? `cannot run a pod (${stuck.reason})` : undefined;
}

function lateness({ atMs, readySinceMs }: Begun, nowMs: number): string | undefined {
  if (readySinceMs !== undefined)
    return nowMs - readySinceMs < patienceMs ? undefined : `has not answered for ${durationText(patienceMs)}`;
  return nowMs - atMs < startWithinMs ? undefined : `has had no ready pod for ${durationText(startWithinMs)}`;
}
