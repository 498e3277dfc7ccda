// The request loop behind `useRemote`. It fetches one resource repeatedly, never runs two requests at the same time,
// and backs off when the server is slow.

interface PollCallbacks<Value> {
  readonly done: (value: Value) => void;
  readonly failed: (error: unknown) => void;
}

/** The pause after a request, as a multiple of the request's duration. */
const BACKOFF_FACTOR = 4;

/**
 * Refreshes that are requested during a fetch are coalesced into one more fetch after it. So a slow server never gets
 * requests faster than it responds, and every change is eventually seen.
 */
export class Poller<Value> {
  readonly #read: (signal: AbortSignal) => Promise<Value>;
  readonly #callbacks: PollCallbacks<Value>;
  readonly #stopped = new AbortController();
  readonly #nowMs: () => number;
  #isBusy = false;
  #isRefreshRequested = false;
  #nextPollAtMs = -Infinity;

  constructor(
    read: (signal: AbortSignal) => Promise<Value>,
    callbacks: PollCallbacks<Value>,
    nowMs = (): number => performance.now(),
  ) {
    this.#read = read;
    this.#callbacks = callbacks;
    this.#nowMs = nowMs;
  }

  refresh(): void {
    this.#isRefreshRequested = true;
    if (!this.#isBusy) void this.#fetchLoop();
  }

  /**
   * A periodic refresh. It is skipped during a request and the pause after it, so that slow requests are made less
   * often.
   */
  refreshIfDue(): void {
    if (!this.#isBusy && this.#nowMs() >= this.#nextPollAtMs) this.refresh();
  }

  stop(): void {
    this.#stopped.abort();
  }

  async #fetchLoop(): Promise<void> {
    const { signal } = this.#stopped;
    const isStopped = (): boolean => signal.aborted;
    this.#isBusy = true;
    while (this.#isRefreshRequested && !isStopped()) {
      this.#isRefreshRequested = false;
      const beganMs = this.#nowMs();
      try {
        const value = await this.#read(signal);
        if (!isStopped()) this.#callbacks.done(value);
      } catch (error) {
        if (!isStopped()) this.#callbacks.failed(error);
      }
      const endedMs = this.#nowMs();
      this.#nextPollAtMs = endedMs + BACKOFF_FACTOR * (endedMs - beganMs);
    }
    this.#isBusy = false;
  }
}
