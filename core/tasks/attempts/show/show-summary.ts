// Converts the stored statistics of a task name into a TaskSummary object of the data API: counts, percentiles, a time
// series, and how the latest release changed the running time. Also defines its columns in `kubectl get`.
import { defined } from '#core/base/defined.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { Column } from '#core/queues/contents/table.ts';
import type { TaskStatistics, TaskSummaryFields } from '#core/resources/queue-contents/task-summary.ts';
import type { BatchCounts } from '../aggregate/batch-counts.ts';
import { quantileMs, type DurationHistogram } from '../aggregate/duration-histogram.ts';
import { bucketResolutions, attemptRetention, bucketStartOf } from '../aggregate/retention-limits.ts';
import { addTally, countedOutcomes, emptyTally, type Tally } from '../aggregate/tally.ts';
import { latestReleaseChange, releaseLabel, type ReleaseTally } from '../aggregate/task-profile.ts';
import type { TimeBucket } from '../aggregate/time-buckets.ts';
import { safeObjectName, secondsOf, secondsText, shownRelease, taskObject, timeOf } from './task-object.ts';

export type TaskSummary = ApiObject<'TaskSummary'> & TaskSummaryFields;

/** The data of one task name, collected from all Redis servers of a namespace. */
export interface TaskSummaryData {
  readonly namespace: string;
  readonly task: string;
  /** Keyed by the start of the time bucket. */
  readonly steps: Map<number, Tally>;
  readonly releases: ReleaseTally[];
  running: number;
  lastAtMs: number | undefined;
  /** When the attempt record began. */
  recordedSinceMs: number;
}

/** Returns the time buckets that cover the period since `sinceMs`, oldest first. */
export function bucketsSince(sinceMs: number, nowMs: number): readonly [TimeBucket, ...TimeBucket[]] {
  const { stepMs } = bucketResolutions.find(({ reachMs }) => nowMs - sinceMs <= reachMs) ?? bucketResolutions[1];
  const firstMs = bucketStartOf(Math.min(nowMs, Math.max(sinceMs, nowMs - attemptRetention.ageMs)), stepMs);
  const later = Array.from({ length: Math.floor((nowMs - firstMs) / stepMs) }, (_, at) => firstMs + (at + 1) * stepMs);
  return [{ stepMs, startMs: firstMs }, ...later.map((startMs) => ({ stepMs, startMs }))];
}

export function showSummary(
  facts: TaskSummaryData,
  { first, nowMs, withSeries }: { readonly first: TimeBucket; readonly nowMs: number; readonly withSeries: boolean },
): TaskSummary {
  const { namespace, task, running, lastAtMs } = facts;
  const steps = [...facts.steps].sort(([one], [other]) => one - other);
  const statistics = statisticsOf(steps.reduce((sum, [, tally]) => addTally(sum, tally), emptyTally()));
  const minutes = Math.max(1, (nowMs - Math.max(first.startMs, facts.recordedSinceMs)) / 60_000);
  const releases = facts.releases.toSorted((one, other) => other.firstAtMs - one.firstAtMs);
  return {
    ...taskObject('TaskSummary', namespace, safeObjectName(task)),
    task,
    sinceTime: timeOf(first.startMs),
    stepSeconds: first.stepMs / 1_000,
    ...statistics,
    running,
    perMinute: Number((statistics.ended / minutes).toPrecision(3)),
    releases: releases.map((each) => ({
      ...shownRelease(each),
      ...defined({ release: each.release }),
      firstSeenTime: timeOf(each.firstAtMs),
      lastSeenTime: timeOf(each.lastAtMs),
      ...statisticsOf(each.tally),
    })),
    ...defined({
      lastSeenTime: lastAtMs === undefined ? undefined : timeOf(lastAtMs),
      sinceRelease: releaseChangeOf(releases),
      series: withSeries
        ? steps.map(([startMs, tally]) => ({ time: timeOf(startMs), ...statisticsOf(tally) }))
        : undefined,
    }),
  };
}

function statisticsOf(tally: Tally): TaskStatistics {
  const { succeeded, failed, retried, lost } = tally;
  const ended = countedOutcomes.reduce((sum, outcome) => sum + tally[outcome], 0);
  return {
    ended,
    succeeded,
    failed,
    retried,
    lost,
    ...defined({
      runSeconds: distributionOf(tally.ran),
      waitSeconds: distributionOf(tally.waited),
      batches: tally.batching && batchesOf(tally.batching),
    }),
  };
}

/** A batch counts even if only one of its calls has ended in the period. */
function batchesOf({ batches, split, calls, capacity }: BatchCounts): TaskStatistics['batches'] {
  const whole = (count: number): number => Math.max(Math.round(count), Number(count > 0));
  const meanOf = (sum: number): number => Number((sum / batches).toFixed(1));
  return { count: whole(batches), split: whole(split), meanSize: meanOf(calls), limit: meanOf(capacity) };
}

function distributionOf(durations: DurationHistogram): TaskStatistics['runSeconds'] {
  const { count, sumMs, maxMs } = durations;
  if (count === 0) return undefined;
  const p50 = secondsOf(quantileMs(durations, 0.5));
  const p95 = secondsOf(quantileMs(durations, 0.95));
  return { count, mean: secondsOf(sumMs / count), p50, p95, max: secondsOf(maxMs) };
}

function releaseChangeOf(releases: readonly ReleaseTally[]): TaskSummaryFields['sinceRelease'] {
  const change = latestReleaseChange(releases);
  if (change === undefined) return undefined;
  const { before, after } = change;
  const meanMs = ({ tally: { ran } }: ReleaseTally): number => ran.sumMs / ran.count;
  return {
    // Workers measure whole milliseconds.
    runRatio: Number((Math.max(1, meanMs(after)) / Math.max(1, meanMs(before))).toPrecision(3)),
    beforeSeconds: secondsOf(meanMs(before)),
    afterSeconds: secondsOf(meanMs(after)),
    before: releaseLabel(before, after),
    after: releaseLabel(after, before),
    time: timeOf(after.firstAtMs),
  };
}

function changeText({ sinceRelease }: TaskSummary): string | undefined {
  if (sinceRelease === undefined) return undefined;
  const { runRatio, beforeSeconds, afterSeconds } = sinceRelease;
  const percent = Math.round((runRatio - 1) * 100);
  return `${percent < 0 ? '' : '+'}${percent}% (${secondsText(beforeSeconds) ?? ''} to ${secondsText(afterSeconds) ?? ''})`;
}

export const taskSummaryColumns: readonly Column<TaskSummary>[] = [
  { name: 'Running', type: 'integer', description: 'Attempts that are running.', cell: ({ running }) => running },
  { name: 'Ended', type: 'integer', description: 'Attempts that ended.', cell: ({ ended }) => ended },
  { name: 'Per-Min', description: 'Attempts that ended, per minute.', cell: ({ perMinute }) => String(perMinute) },
  {
    name: 'Failed',
    type: 'integer',
    description: 'Attempts that failed and were not retried.',
    cell: ({ failed }) => failed,
  },
  { name: 'Retried', type: 'integer', description: 'Attempts that were retried.', cell: ({ retried }) => retried },
  {
    name: 'Lost',
    type: 'integer',
    description: 'Attempts whose worker died while they were running.',
    cell: ({ lost }) => lost,
  },
  { name: 'Wait-P50', description: 'The median waiting time.', cell: (each) => secondsText(each.waitSeconds?.p50) },
  { name: 'Run-P50', description: 'The median running time.', cell: (each) => secondsText(each.runSeconds?.p50) },
  {
    name: 'Run-P95',
    description: 'The 95th percentile of the running time.',
    cell: (each) => secondsText(each.runSeconds?.p95),
  },
  {
    name: 'Since-Release',
    description: "How the task's average running time changed with the latest rollout of its WorkerPool.",
    cell: changeText,
  },
  {
    name: 'Batch-Size',
    description: 'The average number of single calls in a batch, and the largest number that the task allows.',
    cell: ({ batches }) => batches && `${batches.meanSize}/${batches.limit}`,
  },
  {
    name: 'Split',
    description: 'How many batches were split, and the number of all batches.',
    cell: ({ batches }) => batches && `${batches.split}/${batches.count}`,
  },
  {
    name: 'Release',
    priority: 1,
    description: 'The image of the rollout that the column Since-Release refers to.',
    cell: ({ sinceRelease }) => sinceRelease?.after,
  },
];
