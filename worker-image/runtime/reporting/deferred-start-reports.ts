// Defers reporting a task as started until it has run for a second.
import { ChurnMap } from '#core/base/churn-map.ts';
import type { WorkerClock } from '../worker-clock.ts';

const reportAfterMs = 1_000;

interface PendingReport {
  readonly atMs: number;
  readonly report: () => void;
}

/**
 * Most tasks are shorter than the delay. For them a report would cost a second write to the result store, and the
 * result would replace the state before anybody could see it. All tasks share one timer.
 */
export class DeferredStartReports {
  readonly #clock: WorkerClock;
  /** In the order in which the tasks began. */
  readonly #starts = new ChurnMap<string, PendingReport>();
  #isScheduled = false;

  constructor(clock: WorkerClock) {
    this.#clock = clock;
  }

  /** Calls `report` once, unless the task of this delivery ends within a second. */
  began(tag: string, report: () => void): void {
    this.#starts.set(tag, { atMs: this.#clock.nowMs(), report });
    if (!this.#isScheduled) this.#schedule(reportAfterMs);
  }

  ended(tag: string): void {
    this.#starts.delete(tag);
  }

  #schedule(delayMs: number): void {
    this.#isScheduled = true;
    this.#clock.after(delayMs, () => {
      this.#isScheduled = false;
      this.#reportDue();
    });
  }

  #reportDue(): void {
    const now = this.#clock.nowMs();
    for (const [tag, { atMs, report }] of this.#starts) {
      if (now - atMs < reportAfterMs) {
        this.#schedule(reportAfterMs - (now - atMs));
        return;
      }
      this.#starts.delete(tag);
      report();
    }
  }
}
