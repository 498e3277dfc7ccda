// Detects bursts of similar runs that cost next to nothing. The operator marks the cost of such runs as settled in
// their final status instead of waiting for it, because one more status write for each would be a large part of their
// total work.

/** The recently ended runs of one namespace that have the same steps. */
export interface Crowd {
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
const waryMs = 60_000;

/** Counts ended runs by namespace and shape. */
export class BriefCrowds {
  readonly #crowds = new Map<string, Crowd>();
  #sweptAtMs = 0;

  /** Counts a run that has ended. */
  join(key: string, nowMs: number): Crowd {
    this.#sweep(nowMs);
    const crowd = this.#crowds.get(key) ?? { ended: 0, endedEarlier: 0, sinceMs: nowMs, costlyAtMs: -Infinity };
    this.#crowds.set(key, crowd);
    if (nowMs - crowd.sinceMs >= periodMs) {
      crowd.endedEarlier = nowMs - crowd.sinceMs < 2 * periodMs ? crowd.ended : 0;
      [crowd.ended, crowd.sinceMs] = [0, nowMs];
    }
    crowd.ended += 1;
    return crowd;
  }

  #sweep(nowMs: number): void {
    if (nowMs - this.#sweptAtMs < periodMs) return;
    this.#sweptAtMs = nowMs;
    for (const [key, { sinceMs, costlyAtMs }] of this.#crowds)
      if (nowMs - sinceMs >= 2 * periodMs && nowMs - costlyAtMs >= waryMs) this.#crowds.delete(key);
  }
}

export function isBriefFlood({ ended, endedEarlier, costlyAtMs }: Crowd, nowMs: number): boolean {
  return ended + endedEarlier > minRuns && nowMs - costlyAtMs >= waryMs;
}
