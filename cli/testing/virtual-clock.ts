// A fake clock for tests of workflows. Its time advances only on request, so countdowns, retries and deadlines take no
// real time.
import type { Clock } from '#operator/engine/ports/run-ports.ts';

interface Timer {
  readonly atMs: number;
  readonly call: () => void;
}

/** The real `setImmediate`, saved before a test can install fake timers. */
const realSetImmediate = setImmediate;

/** A clock whose timers fire only in `moveTo`. Callbacks passed to `soon` run on the real event loop. */
export class VirtualClock implements Clock {
  #nowMs: number;
  #events = 0;
  readonly #timers = new Set<Timer>();

  constructor(startMs: number) {
    this.#nowMs = startMs;
  }

  /** An activity counter. It increases whenever a callback is scheduled or a timer fires. */
  get events(): number {
    return this.#events;
  }

  readonly nowMs = (): number => this.#nowMs;

  readonly after = (delayMs: number, call: () => void): (() => void) => {
    this.#events += 1;
    const timer = { atMs: this.#nowMs + Math.max(0, delayMs), call };
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  };

  readonly soon = (call: () => void): void => {
    this.#events += 1;
    realSetImmediate(call);
  };

  /** Returns when the next timer is due, or undefined if there is none. */
  nextMs(): number | undefined {
    let next: number | undefined;
    for (const { atMs } of this.#timers) if (next === undefined || atMs < next) next = atMs;
    return next;
  }

  /** Advances to that time, and fires the due timers in the order in which they were set. */
  moveTo(atMs: number): void {
    this.#nowMs = Math.max(this.#nowMs, atMs);
    for (const timer of [...this.#timers]) {
      if (timer.atMs > this.#nowMs || !this.#timers.delete(timer)) continue;
      this.#events += 1;
      timer.call();
    }
  }
}

/** Resolves after one iteration of the real event loop. */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => realSetImmediate(resolve));
}
