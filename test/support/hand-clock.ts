import type { Clock } from '#operator/engine/ports/run-ports.ts';

/**
 * A fake clock that moves only when a test advances it. Callbacks of `soon` run in the event loop, as in a real
 * process.
 */
export class ManualClock implements Clock {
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

  /**
   * Simulates a process that stalls for `ms`, as on a loaded machine: the time jumps, and the overdue timers then fire
   * before anything else runs.
   */
  async pause(ms: number): Promise<void> {
    this.#nowMs += ms;
    for (const timer of [...this.#timers].filter(({ atMs }) => atMs <= this.#nowMs)) {
      this.#timers.delete(timer);
      timer.call();
    }
    await settle();
  }

  /**
   * Advances the clock by `ms`, timer by timer. After each timer it waits for the asynchronous work that the timer
   * started.
   */
  async advance(ms: number): Promise<void> {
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
 * Waits for pending asynchronous work by yielding to the event loop. With in-memory ports, a few rounds are enough for
 * every promise and every `soon`.
 */
export async function settle(rounds = 60): Promise<void> {
  for (let i = 0; i < rounds; i += 1) await new Promise((resolve) => setImmediate(resolve));
}
