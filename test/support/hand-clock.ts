import type { Clock } from '#operator/engine/ports/run-ports.ts';

/** A clock that only moves when a test turns it. Calls for `soon` run in the event loop, as in a real process. */
export class HandClock implements Clock {
  #nowMs = Date.UTC(2026, 0, 1);
  readonly #timers = new Set<{ readonly atMs: number; readonly call: () => void }>();

  nowMs(): number {
    return this.#nowMs;
  }

  after(delayMs: number, call: () => void): () => void {
    const timer = { atMs: this.#nowMs + delayMs, call };
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  }

  soon(call: () => void): void {
    setImmediate(call);
  }

  /** Moves the clock forward while the process stands still, as on a busy machine. Its timers run late, and before all else. */
  async pause(ms: number): Promise<void> {
    this.#nowMs += ms;
    for (const timer of [...this.#timers].filter(({ atMs }) => atMs <= this.#nowMs)) {
      this.#timers.delete(timer);
      timer.call();
    }
    await settle();
  }

  /**
   * Moves the clock forward from timer to timer, and after each one waits until everything that follows from it is
   * done.
   */
  async turn(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    for (;;) {
      const next = [...this.#timers].filter(({ atMs }) => atMs <= endMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined) break;
      this.#timers.delete(next);
      this.#nowMs = Math.max(this.#nowMs, next.atMs);
      next.call();
      await settle();
    }
    this.#nowMs = endMs;
    await settle();
  }
}

/**
 * Waits until nothing more happens by itself. With in-memory ports a few rounds are enough for every promise and every
 * `soon`.
 */
export async function settle(rounds = 60): Promise<void> {
  for (let i = 0; i < rounds; i += 1) await new Promise((resolve) => setImmediate(resolve));
}
