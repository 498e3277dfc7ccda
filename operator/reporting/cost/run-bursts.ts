// Detects bursts of similar runs that cost next to nothing. The operator marks the cost of such runs as settled in
// their final status instead of waiting for it, because one more status write for each would be a large part of their
// total work.

/** The recently ended runs of one namespace that have the same steps. */
export interface RunBurst {
  /** How many ended since `sinceMs`, and how many in the period before. */
  ended: number;
  endedEarlier: number;
  sinceMs: number;
  /** When one of them was last found to have a cost that is worth showing. */
  costlyAtMs: number;
}

const periodMs = 10_000;
/** Fewer runs are no load for the API server, so each waits for its own attempt events. */
const minRuns = 100;
/** After a costly run, runs with the same steps wait for their own attempt events for this long. */
const cooldownMs = 60_000;

/** Counts ended runs by namespace and shape. */
export class RunBursts {
  readonly #bursts = new Map<string, RunBurst>();
  #sweptAtMs = 0;

  /** Counts a run that has ended. */
  add(key: string, nowMs: number): RunBurst {
    this.#sweep(nowMs);
    const burst = this.#bursts.get(key) ?? { ended: 0, endedEarlier: 0, sinceMs: nowMs, costlyAtMs: -Infinity };
    this.#bursts.set(key, burst);
    if (nowMs - burst.sinceMs >= periodMs) {
      burst.endedEarlier = nowMs - burst.sinceMs < 2 * periodMs ? burst.ended : 0;
      [burst.ended, burst.sinceMs] = [0, nowMs];
    }
    burst.ended += 1;
    return burst;
  }

  #sweep(nowMs: number): void {
    if (nowMs - this.#sweptAtMs < periodMs) return;
    this.#sweptAtMs = nowMs;
    for (const [key, { sinceMs, costlyAtMs }] of this.#bursts)
      if (nowMs - sinceMs >= 2 * periodMs && nowMs - costlyAtMs >= cooldownMs) this.#bursts.delete(key);
  }
}

export function isCheapBurst({ ended, endedEarlier, costlyAtMs }: RunBurst, nowMs: number): boolean {
  return ended + endedEarlier > minRuns && nowMs - costlyAtMs >= cooldownMs;
}
