// Maintains `status.recentFailures` of a WorkerPool: whether nearly all of its last tasks have failed, for any cause.
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import type { RecentFailures } from '#core/resources/worker-pool/release-health.ts';
import type { TaskOutcome } from './task-outcome.ts';

const keptOutcomes = 10;
/** A slow pool is judged by fewer outcomes, so that it need not fail for hours before it says so. */
const slowPool = { keptOutcomes: 5, spanMs: 15 * 60_000 };
const minFailures = 3;
const minShare = 0.8;
const shownForMs = 3_600_000;

type RecentOutcome = Pick<TaskOutcome, 'task' | 'errorType' | 'endedAtMs'>;

export class RecentOutcomes {
  #outcomes: readonly RecentOutcome[] = [];

  /** A new leader continues from status, which does not have the order. The successes count as the oldest. */
  constructor(shown: RecentFailures | undefined) {
    if (shown === undefined) return;
    const { task, errorType, failed, total, lastFailedAt } = shown;
    this.#outcomes = Array.from({ length: Math.min(total, keptOutcomes) }, (_, at) => {
      return { task, errorType: at < total - failed ? undefined : errorType, endedAtMs: msOf(lastFailedAt) };
    });
  }

  add(outcomes: readonly RecentOutcome[]): void {
    const last = [...this.#outcomes, ...outcomes].sort((a, b) => a.endedAtMs - b.endedAtMs).slice(-keptOutcomes);
    const fromMs = (last.at(-1)?.endedAtMs ?? 0) - slowPool.spanMs;
    this.#outcomes = last.filter(
      ({ endedAtMs }, at) => endedAtMs >= fromMs || at >= last.length - slowPool.keptOutcomes,
    );
  }

  statusAt(nowMs: number): RecentFailures | undefined {
    const failures = this.#outcomes.filter(({ errorType }) => errorType !== undefined);
    const { task = '', errorType = '', endedAtMs = 0 } = { ...failures.at(-1) };
    const counts = { failed: failures.length, total: this.#outcomes.length };
    if (counts.failed < Math.max(minFailures, counts.total * minShare) || nowMs >= endedAtMs + shownForMs)
      return undefined;
    return { ...counts, task, errorType, lastFailedAt: secondsTimeOf(endedAtMs) };
  }
}
