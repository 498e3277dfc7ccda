const periodMs = 250;
/** With so many turns in a period, a write for each would cost more than the turns themselves. */
const busyTurns = 50;
/** With so many runs in the queues, the workers have something to do while the loop waits. */
const enoughSent = 32;
const gapMs = 20;

/** Spaces the passes of a busy loop, so that more runs share each write. A quiet loop never waits. */
export class Pace {
  #periodAtMs = -Infinity;
  #turns = 0;
  #turnsBefore = 0;
  #passAtMs = -Infinity;

  notePass(turns: number, nowMs: number): void {
    const ageMs = nowMs - this.#periodAtMs;
    if (ageMs >= periodMs) {
      this.#turnsBefore = ageMs < 2 * periodMs ? this.#turns : 0;
      [this.#periodAtMs, this.#turns] = [nowMs, 0];
    }
    this.#turns += turns;
    this.#passAtMs = nowMs;
  }

  /** `sent`: how many runs have a task in a queue or at a worker. */
  waitMs(sent: number, nowMs: number): number {
    if (this.#turnsBefore < busyTurns || sent < enoughSent) return 0;
    return Math.min(gapMs, Math.max(0, this.#passAtMs + gapMs - nowMs));
  }
}
