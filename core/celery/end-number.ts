/**
 * The last field of the FAILURE or REVOKED of a sent canvas: its `retryFailed` plus one. It tells the end that a retry
 * may replace from the end of that retry, and both from what a worker stores for a revoked id.
 */
export const endNumberField = 'arpeggio_end';

const numberLast = new RegExp(`, "${endNumberField}": (\\d+)\\}$`);

export function withEndNumber(text: string, number: number): string {
  return `${text.slice(0, -1)}, "${endNumberField}": ${number}}`;
}

/** 0 for a result that has none. */
export function endNumberOf(text: string): number {
  return Number(numberLast.exec(text)?.[1] ?? 0);
}
