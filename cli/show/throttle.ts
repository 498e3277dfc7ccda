// Limits how often the CLI redraws its progress display. Requests are coalesced, and the delay grows when drawing is
// slow.

/** The fraction of time that the callback may take. A slower callback is called less often. */
const maxTimeFraction = 0.1;
const maxPauseMs = 1_000;

/** Calls a function after a short delay, once for all requests made in the meantime. */
export class Throttle {
  readonly #call: () => void;
  readonly #minPauseMs: number;
  #pauseMs: number;
  #timer: NodeJS.Timeout | undefined;
  #hasEnded = false;

  constructor(pauseMs: number, call: () => void) {
    this.#minPauseMs = pauseMs;
    this.#pauseMs = pauseMs;
    this.#call = call;
  }

  schedule(): void {
    if (this.#hasEnded) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      const startedMs = performance.now();
      this.#call();
      const costMs = performance.now() - startedMs;
      this.#pauseMs = Math.min(maxPauseMs, Math.max(this.#minPauseMs, costMs / maxTimeFraction));
    }, this.#pauseMs);
  }

  /** Makes one final call immediately, and stops. Calling `end` again does nothing. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    clearTimeout(this.#timer);
    this.#call();
  }
}
