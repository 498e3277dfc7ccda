// Measures how many attempts of a task succeed with each number of pods, to find contention: if tasks queue for a lock
// or a saturated database, added pods make each task slower, and no more of them end.
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';

/** A period in which the same number of pods ran the task. */
interface Period {
  readonly pods: number;
  readonly fromMs: number;
  toMs: number;
  count: number;
  ranMs: number;
}

export interface Throughput {
  readonly pods: number;
  readonly perHour: number;
  readonly meanMs: number;
  readonly atMs: number;
}

export interface Contention {
  readonly before: Throughput;
  readonly now: Throughput;
}

/** A period ends after this time and this many attempts, or when the number of pods changes. */
const periodMs = 20_000;
const periodAttempts = 10;
/** An autoscaler adds pods within seconds, so short periods have to count. */
const minPeriodMs = 4_000;
const minAttempts = 4;

export class ThroughputByPods {
  /** The time until which each pod counts as running the task. */
  readonly #activeUntilMs = new Map<string, number>();
  /** The highest throughput with each number of pods. */
  readonly #peaks = new Map<number, Throughput>();
  #period: Period | undefined;
  #latest: Throughput | undefined;

  add({ at: { pod }, beganAtMs, endedAtMs }: EndedAttempt): void {
    const ranMs = endedAtMs - beganAtMs;
    this.#activeUntilMs.set(pod, endedAtMs + periodMs + 2 * ranMs);
    const pods = this.#activeUntilMs.size;
    let period = this.#period;
    if (period?.pods !== pods || (period.count >= periodAttempts && period.toMs - period.fromMs >= periodMs)) {
      if (period !== undefined) this.#measure(period);
      const fromMs = Math.max(period?.toMs ?? 0, beganAtMs);
      period = this.#period = { pods, fromMs, toMs: fromMs, count: 0, ranMs: 0 };
    }
    period.toMs = Math.max(period.toMs, endedAtMs);
    period.count += 1;
    period.ranMs += ranMs;
  }

  prune(nowMs: number, maxAgeMs: number): void {
    for (const [pod, untilMs] of this.#activeUntilMs) if (untilMs < nowMs) this.#activeUntilMs.delete(pod);
    for (const [pods, { atMs }] of this.#peaks) if (atMs < nowMs - maxAgeMs) this.#peaks.delete(pods);
  }

  /** Compares the latest period with the smallest number of pods that reached the same throughput. */
  contention(): Contention | undefined {
    const now = this.#latest;
    const peaks = [...this.#peaks.values()].sort((one, other) => one.pods - other.pods);
    if (now === undefined) return undefined;
    const before = peaks.find((peak) => isContended(peak, now));
    return before && { before, now };
  }

  #measure({ pods, fromMs, toMs, count, ranMs }: Period): void {
    if (count < minAttempts || toMs - fromMs < minPeriodMs) return;
    this.#latest = { pods, perHour: (count * 3_600_000) / (toMs - fromMs), meanMs: ranMs / count, atMs: toMs };
    if (this.#latest.perHour >= (this.#peaks.get(pods)?.perHour ?? 0)) this.#peaks.set(pods, this.#latest);
  }
}

/**
 * The running time must have risen about as much as the number of pods. If it rose more, the fewer pods had idle slots,
 * and the task got slower for another reason.
 */
function isContended(before: Throughput, now: Throughput): boolean {
  const pods = now.pods / before.pods;
  const time = now.meanMs / before.meanMs;
  const rate = now.perHour / before.perHour;
  return pods >= 1.5 && time >= 1.4 && time <= 1.5 * pods && rate >= 0.75 && rate <= 1.25;
}
