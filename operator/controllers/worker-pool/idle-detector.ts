// Decides whether a WorkerPool is really idle or only between two tasks. It counts as idle after ten seconds without
// work.
import { sumDemand } from '#core/pools/scaling/demand.ts';
import type { PoolObservation } from './pool-observation.ts';

const idleAfterMs = 10_000;

type IdlenessInputs = Pick<PoolObservation, 'currentReplicas' | 'demand' | 'lastTaskAtMs'>;

/** A single reading cannot tell: it shows no work between the steps of a chain. */
export class IdleDetector {
  /** Since when no reading has shown work. */
  #sinceMs: number | undefined;
  #idleAtMs: number | undefined;

  /** Whether the pool's pods have work or just had some. True if the demand is unknown. */
  isWorking({ currentReplicas, demand, lastTaskAtMs = -Infinity }: IdlenessInputs, nowMs: number): boolean {
    this.#idleAtMs = undefined;
    if (currentReplicas === 0) return false;
    this.#sinceMs = demand === undefined || sumDemand(demand) > 0 ? undefined : (this.#sinceMs ?? nowMs);
    if (this.#sinceMs === undefined) return true;
    const idleAtMs = Math.max(this.#sinceMs, lastTaskAtMs) + idleAfterMs;
    if (nowMs < idleAtMs) this.#idleAtMs = idleAtMs;
    return nowMs < idleAtMs;
  }

  /** When the pool becomes idle if nothing happens. Undefined if it has work, or is already idle. */
  recheckAtMs(nowMs: number): number | undefined {
    return (this.#idleAtMs ?? 0) > nowMs ? this.#idleAtMs : undefined;
  }
}
