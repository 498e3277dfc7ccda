// Applies a Celery app's result expiry settings to the results that the operator stores for the canvases of that app.
import { statusOf } from './result-meta.ts';

/** A header of the message that carries a canvas. Its value is a text that `decodeResultExpiry` reads. */
export const resultExpiresHeader = 'arpeggio_result_expires';

/** An app's `result_expires` and `result_failure_expires`. 0: never. */
export interface ResultExpiry {
  readonly seconds: number;
  readonly failureSeconds: number;
}

/** Parses the two numbers, separated by a space. Undefined for any other text, and for numbers too large for Redis. */
export function decodeResultExpiry(text = ''): ResultExpiry | undefined {
  const found = /^(\d{1,12}) (\d{1,12})$/.exec(text);
  return found === null ? undefined : { seconds: Number(found[1]), failureSeconds: Number(found[2]) };
}

/** How long the app would keep this stored result. */
export function resultTtlSeconds(text: string, expiry: ResultExpiry | undefined): number | undefined {
  return statusOf(text) === 'FAILURE' ? expiry?.failureSeconds : expiry?.seconds;
}

/**
 * The same for the outcome of the run itself. The app does not know that id and cannot `forget()` it, so it always
 * expires.
 */
export function runOutcomeTtlSeconds(text: string, expiry: ResultExpiry | undefined): number | undefined {
  const seconds = resultTtlSeconds(text, expiry);
  return seconds === 0 ? undefined : seconds;
}
