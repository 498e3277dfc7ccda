// Tags the stored FAILURE or REVOKED result of a canvas that a Celery client sent with a number, so that a retry of the
// run (`retryFailed`) replaces only the outcome of an earlier try.

/**
 * The last field of such a result: the Workflow's `retryFailed` plus one. It distinguishes the outcome that a retry may
 * replace from the outcome of that retry, and both from what a worker stores for a revoked id.
 */
export const endNumberField = 'arpeggio_end';

const numberLast = new RegExp(`, "${endNumberField}": (\\d+)\\}$`);

export function withEndNumber(text: string, number: number): string {
  return `${text.slice(0, -1)}, "${endNumberField}": ${number}}`;
}

/** Returns 0 for a result without that field. */
export function endNumberOf(text: string): number {
  return Number(numberLast.exec(text)?.[1] ?? 0);
}
