// The statistics of a set of ended task attempts: a counter for each outcome, and histograms of running and waiting
// times. The operator stores one tally per task name and time bucket, and one per release.
import type { TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import { addBatchCounts, batchCountsOf, type BatchCounts } from './batch-counts.ts';
import { addDuration, mergeHistograms, emptyHistogram, type DurationHistogram } from './duration-histogram.ts';
import type { EndedAttempt } from './recorded-attempt.ts';

export const countedOutcomes = ['succeeded', 'failed', 'retried', 'lost', 'other'] as const;

export type CountedOutcome = (typeof countedOutcomes)[number];

/** The statistics of a set of ended attempts. */
export interface Tally extends Record<CountedOutcome, number> {
  /** Running times of successful attempts only. Otherwise a release that fails immediately would look fast. */
  readonly ran: DurationHistogram;
  readonly waited: DurationHistogram;
  /** Absent unless the task batches single calls. */
  batching?: BatchCounts;
}

const outcomes: Partial<Record<TaskAttemptState, CountedOutcome>> = {
  Succeeded: 'succeeded',
  Failed: 'failed',
  Rejected: 'failed',
  Retried: 'retried',
  Lost: 'lost',
};

export function countedOutcomeOf(state: TaskAttemptState): CountedOutcome {
  return outcomes[state] ?? 'other';
}

export function emptyTally(): Tally {
  return { succeeded: 0, failed: 0, retried: 0, lost: 0, other: 0, ran: emptyHistogram(), waited: emptyHistogram() };
}

export function countAttempt(tally: Tally, { state, beganAtMs, endedAtMs, waitedMs, batch }: EndedAttempt): void {
  tally[countedOutcomeOf(state)] += 1;
  if (state === 'Succeeded') addDuration(tally.ran, endedAtMs - beganAtMs);
  if (waitedMs !== undefined) addDuration(tally.waited, waitedMs);
  if (batch !== undefined) tally.batching = addBatchCounts(tally.batching, batchCountsOf(batch));
}

/** Adds `more` to `sum` in place, and returns `sum`. */
export function addTally(sum: Tally, more: Tally): Tally {
  for (const outcome of countedOutcomes) sum[outcome] += more[outcome];
  mergeHistograms(sum.ran, more.ran);
  mergeHistograms(sum.waited, more.waited);
  if (more.batching !== undefined) sum.batching = addBatchCounts(sum.batching, more.batching);
  return sum;
}
