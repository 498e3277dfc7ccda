// Keeps the checks for cancels and time limits from reporting the same thing twice. A wide run needs many passes
// (decide-and-write cycles) to process what they report, and until then the stored state of its tasks is unchanged, so
// another check would repeat them.
import type { Observation } from '#core/workflow/decide/observation.ts';
import type { DrivenRun } from '../run/driven-run.ts';
import type { LiveRun } from '../run/live-run.ts';

/** Forwards observations to a run, and knows whether the run has processed them. */
export class PendingObservations implements DrivenRun {
  readonly run: LiveRun;
  readonly #driver: DrivenRun;
  #last: Observation | undefined;

  constructor(driver: DrivenRun) {
    this.run = driver.run;
    this.#driver = driver;
  }

  /** A run processes observations in order of arrival, so checking the last one is enough. */
  get areDecided(): boolean {
    if (this.#last !== undefined && !this.run.inbox.has(this.#last)) this.#last = undefined;
    return this.#last === undefined;
  }

  observe(observation: Observation): void {
    this.#last = observation;
    this.#driver.observe(observation);
  }

  schedule(): void {
    this.#driver.schedule();
  }
}
