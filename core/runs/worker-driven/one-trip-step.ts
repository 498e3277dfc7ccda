// Decides whether a worker ends a step of a worker-driven run (a small canvas whose workers send each next step) with
// one script, `io/worker-driven-runs/redis/end-steps.lua`. Otherwise it claims the step first, and then sends and
// stores. The launcher decides in the same way, and `test/support/fixtures/one-trip-steps.json` has the cases for both.
import type { StepOutcome } from './step-claim.ts';

/** A script copies its arguments, and Redis serves nobody else meanwhile. */
export const MAX_ONE_TRIP_RESULT_BYTES = 65_536;

export interface StepFacts {
  readonly outcome: StepOutcome;
  /** The broker is Redis, and the results are on the same server, under the same account. */
  readonly sharesServer: boolean;
  /** The step is a member of a chord, or starts one. Chords are counted in calls of their own. */
  readonly hasChord: boolean;
  /** The app's code runs when a message is sent or a result is stored. It may run only after a granted claim. */
  readonly hasHooks: boolean;
  /** Uncompressed JSON is stored under the encoded id. After a lost reply, that proves that the script has run. */
  readonly storesPlainResult: boolean;
  readonly resultBytes: number;
}

export function endsInOneTrip(step: StepFacts): boolean {
  const fitsScript = step.sharesServer && step.storesPlainResult && step.resultBytes <= MAX_ONE_TRIP_RESULT_BYTES;
  return step.outcome === 'Succeeded' && fitsScript && !step.hasChord && !step.hasHooks;
}
