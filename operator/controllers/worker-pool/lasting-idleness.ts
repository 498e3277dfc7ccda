import { sumDemand } from '#core/scaling/demand.ts';
import type { PoolObservation } from './pool-observation.ts';

const idleAfterMs = 10_000;

type Seen = Pick<PoolObservation, 'currentReplicas' | 'demand' | 'lastTaskAtMs' | 'tooOldFor'>;

/**
 * Tells a pool that is idle from one that is between two tasks. A single reading cannot: it shows no work between the
 * steps of a chain, nor in the moment in which an older launcher has taken a message and not yet noted it.
 */
export class LastingIdleness {
  /** Since when no look has found work. */
  #sinceMs: number | undefined;
  #idleAtMs: number | undefined;

  /** Whether its pods have something to do, or just had. In doubt they have. Pods that are too old for a queue do not work. */
  isWorking({ currentReplicas, demand, lastTaskAtMs = -Infinity, tooOldFor }: Seen, nowMs: number): boolean {
    this.#idleAtMs = undefined;
    if (currentReplicas === 0 || tooOldFor !== undefined) return false;
    this.#sinceMs = demand === undefined || sumDemand(demand) > 0 ? undefined : (this.#sinceMs ?? nowMs);
    if (this.#sinceMs === undefined) return true;
    const idleAtMs = Math.max(this.#sinceMs, lastTaskAtMs) + idleAfterMs;
    if (nowMs < idleAtMs) this.#idleAtMs = idleAtMs;
    return nowMs < idleAtMs;
  }

  /** When the pool is idle if nothing happens. Undefined if it has work, or is idle already. */
  lookAgainAtMs(nowMs: number): number | undefined {
    return (this.#idleAtMs ?? 0) > nowMs ? this.#idleAtMs : undefined;
  }
}
