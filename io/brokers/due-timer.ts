// A timer for recurring work that computes its own next due time, such as releasing scheduled messages. The operator's
// background jobs and the worker use it. Calls never overlap, and a failed call is retried after a second.
import type { Timers } from '#core/base/timers.ts';

const RETRY_DELAY_MS = 1_000;

export interface DueTimerOptions {
  readonly timers: Pick<Timers, 'nowMs' | 'after'>;
  /**
   * Does the work that is due, such as moving messages to their queues. Resolves to the milliseconds until the next
   * call is needed.
   */
  readonly release: () => Promise<number>;
  readonly onError: (error: unknown) => void;
}

/** Calls `release` whenever it is due, one call at a time. */
export class DueTimer {
  readonly #options: DueTimerOptions;
  #atMs = Infinity;
  #cancel: (() => void) | undefined;
  #running: Promise<void> | undefined;
  #failedAtMs = -Infinity;
  #isStopped = false;

  constructor(options: DueTimerOptions) {
    this.#options = options;
  }

  /** Schedules the next call after at most `delayMs`, unless the last call has just failed. */
  within(delayMs: number): void {
    const atMs = Math.max(this.#options.timers.nowMs() + delayMs, this.#failedAtMs + RETRY_DELAY_MS);
    if (atMs >= this.#atMs) return;
    this.#atMs = atMs;
    this.#arm();
  }

  /** Makes a call immediately. Does nothing if a call is in progress or the timer was stopped. */
  now(): void {
    if (this.#isStopped || this.#running !== undefined) return;
    this.#atMs = Infinity;
    this.#running = this.#release().finally(() => {
      this.#running = undefined;
      this.#arm();
    });
  }

  /** Stops the timer. Resolves when the call in progress has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel?.();
    await this.#running;
  }

  #arm(): void {
    this.#cancel?.();
    if (this.#isStopped || this.#running !== undefined || this.#atMs === Infinity) return;
    const { timers } = this.#options;
    this.#cancel = timers.after(Math.max(0, this.#atMs - timers.nowMs()), () => this.now());
  }

  async #release(): Promise<void> {
    const { timers, release, onError } = this.#options;
    try {
      this.within(await release());
    } catch (error) {
      onError(error);
      this.#failedAtMs = timers.nowMs();
      this.#atMs = this.#failedAtMs + RETRY_DELAY_MS;
    }
  }
}
