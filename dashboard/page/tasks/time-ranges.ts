// The time ranges that the dashboard's pages of tasks, failures and statistics offer as filters, and their labels.

/** The label of each range, keyed by its value for the `since` field selector. */
export const timeRangeLabels = {
  '10m': '10 minutes',
  '1h': '1 hour',
  '24h': '24 hours',
  '168h': '7 days',
  all: 'All that are kept',
} as const;

export type TimeRangeKey = keyof typeof timeRangeLabels;

export function timeRangeChoices(...offered: readonly TimeRangeKey[]): readonly (readonly [TimeRangeKey, string])[] {
  return offered.map((since) => [since, timeRangeLabels[since]]);
}

/** Describes a range, such as `in the last 10 minutes`. The URL may also contain a range that is not offered. */
export function describeTimeRange(since: string): string {
  if (since === 'all' || since === '') return 'in the retained history';
  if (since === '1h') return 'in the last hour';
  return Object.hasOwn(timeRangeLabels, since)
    ? `in the last ${timeRangeLabels[since as TimeRangeKey]}`
    : `since ${since}`;
}
