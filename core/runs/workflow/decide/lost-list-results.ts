import { missingResultsMessage } from '#core/connection/value-store-errors.ts';
import { readError } from '../state/failure.ts';
import type { Observation } from './observation.ts';

/**
 * Detects a task that failed only because its worker could not load a list of results that was passed by reference.
 * Redis has lost those results, and the task has not run. Returns a `Lost` observation for it, so that it is sent again
 * once the results are recomputed, and undefined for anything else.
 */
export function lostWithResults(seen: Observation): Observation | undefined {
  if (seen.seen !== 'Failed' || !seen.failure.exc.includes(missingResultsMessage)) return undefined;
  return readError(seen.failure.exc).type === 'ValueUnavailable' ? { ...seen, seen: 'Lost' } : undefined;
}
