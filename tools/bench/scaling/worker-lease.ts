// A model of a worker's lease, which reports its work every two seconds, counted from the worker's own start.
import type { WorkDone } from '#core/pools/scaling/task-time.ts';

const renewalIntervalMs = 2_000;

export class WorkerLease {
  /** The work since the latest renewal. */
  #unreported = { ended: 0, workedMs: 0 };
  #atMs: number;
  #renewsAtMs: number;
  readonly #report: (work: WorkDone) => void;

  /** `report` gets the work that each renewal adds. */
  constructor(startedAtMs: number, report: (work: WorkDone) => void) {
    this.#atMs = startedAtMs;
    this.#renewsAtMs = startedAtMs + renewalIntervalMs;
    this.#report = report;
  }

  /** Lets the time pass, during all of which this many tasks have run. */
  advanceTo(nowMs: number, running: number): void {
    if (nowMs >= this.#renewsAtMs) {
      const renewedAtMs = nowMs - ((nowMs - this.#renewsAtMs) % renewalIntervalMs);
      this.#work(renewedAtMs, running);
      this.flush();
      this.#renewsAtMs = renewedAtMs + renewalIntervalMs;
    }
    this.#work(nowMs, running);
  }

  countEnd(): void {
    this.#unreported.ended += 1;
  }

  flush(): void {
    this.#report(this.#unreported);
    this.#unreported = { ended: 0, workedMs: 0 };
  }

  #work(untilMs: number, running: number): void {
    this.#unreported.workedMs += running * (untilMs - this.#atMs);
    this.#atMs = untilMs;
  }
}
