import type { Timers } from '#core/base/timers.ts';

const TRY_AGAIN_MS = 1_000;

export interface DueTimerOptions {
  readonly timers: Pick<Timers, 'nowMs' | 'after'>;
  /** Does what is due, such as moving messages to their queues. Resolves to the milliseconds until it has to be called again. */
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

  /** The next call comes after this time at the latest, unless the last one has just failed. */
  within(delayMs: number): void {
    const atMs = Math.max(this.#options.timers.nowMs() + delayMs, this.#failedAtMs + TRY_AGAIN_MS);
    if (atMs >= this.#atMs) return;
    this.#atMs = atMs;
    this.#arm();
  }

  /** Makes a call at once. If one is under way, or it was stopped, it does nothing. */
  now(): void {
    if (this.#isStopped || this.#running !== undefined) return;
    this.#atMs = Infinity;
    this.#running = this.#release().finally(() => {
      this.#running = undefined;
      this.#arm();
    });
  }

  /** Resolves when the call that is under way has ended. */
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
      this.#atMs = this.#failedAtMs + TRY_AGAIN_MS;
    }
  }
}
