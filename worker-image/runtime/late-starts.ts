// Defers reporting a task as started until it has run for a second.
import { ChurnMap } from '#core/base/churn-map.ts';
import type { WorkerClock } from './worker-clock.ts';

const lateMs = 1_000;

interface Start {
  readonly atMs: number;
  readonly tell: () => void;
}

/**
 * Most tasks are shorter than the delay. For them a report would cost a second write to the result store, and the
 * result would replace the state before anybody could see it. All tasks share one timer.
 */
export class LateStarts {
  readonly #clock: WorkerClock;
  /** In the order in which the tasks began. */
  readonly #starts = new ChurnMap<string, Start>();
  #isTimed = false;

  constructor(clock: WorkerClock) {
    this.#clock = clock;
  }

  /** Calls `tell` once, unless the task of this delivery ends within a second. */
  began(tag: string, tell: () => void): void {
    this.#starts.set(tag, { atMs: this.#clock.nowMs(), tell });
    if (!this.#isTimed) this.#time(lateMs);
  }

  ended(tag: string): void {
    this.#starts.delete(tag);
  }

  #time(delayMs: number): void {
    this.#isTimed = true;
    this.#clock.after(delayMs, () => {
      this.#isTimed = false;
      this.#reportDue();
    });
  }

  #reportDue(): void {
    const now = this.#clock.nowMs();
    for (const [tag, { atMs, tell }] of this.#starts) {
      if (now - atMs < lateMs) {
        this.#time(lateMs - (now - atMs));
        return;
      }
      this.#starts.delete(tag);
      tell();
    }
  }
}
