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
export class Reading<Value> {
  readonly #read: (signal: AbortSignal) => Promise<Value>;
  readonly #callbacks: PollCallbacks<Value>;
  readonly #stopped = new AbortController();
  readonly #nowMs: () => number;
  #isBusy = false;
  #isAsked = false;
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

  ask(): void {
    this.#isAsked = true;
    if (!this.#isBusy) void this.#work();
  }

  /**
   * A periodic refresh. It is skipped during a request and the pause after it, so that slow requests are made less
   * often.
   */
  renew(): void {
    if (!this.#isBusy && this.#nowMs() >= this.#nextPollAtMs) this.ask();
  }

  stop(): void {
    this.#stopped.abort();
  }

  async #work(): Promise<void> {
    const { signal } = this.#stopped;
    const isStopped = (): boolean => signal.aborted;
    this.#isBusy = true;
    while (this.#isAsked && !isStopped()) {
      this.#isAsked = false;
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
