/** A monotonic clock, timeouts and randomness. Injected, so that tests and simulations can control them. */
export interface Timers {
  /** Milliseconds since an arbitrary moment; only differences have a meaning. */
  nowMs(): number;
  /** Calls `call` once, after at least `delayMs`. The returned function cancels it. */
  after(delayMs: number, call: () => void): () => void;
  /** A random number in [0, 1), for jitter. */
  random(): number;
}
