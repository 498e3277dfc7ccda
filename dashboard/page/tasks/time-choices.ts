// The time ranges that the dashboard's pages of tasks, failures and statistics offer as filters, and their labels.

/** The label of each range, keyed by its value for the `since` field selector. */
export const sinceWords = {
  '10m': '10 minutes',
  '1h': '1 hour',
  '24h': '24 hours',
  '168h': '7 days',
  all: 'All that are kept',
} as const;

export type Since = keyof typeof sinceWords;

export function sinceChoices(...offered: readonly Since[]): readonly (readonly [Since, string])[] {
  return offered.map((since) => [since, sinceWords[since]]);
}

/** Describes a range, such as `in the last 10 minutes`. The URL may also contain a range that is not offered. */
export function withinWords(since: string): string {
  if (since === 'all' || since === '') return 'as far as the record reaches';
  if (since === '1h') return 'in the last hour';
  return Object.hasOwn(sinceWords, since) ? `in the last ${sinceWords[since as Since]}` : `since ${since}`;
}
