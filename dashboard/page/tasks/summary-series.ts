// Converts the statistics of one task name (a TaskSummary) into the time range and data points of its charts. A step
// here is one time bucket of the series.
import type { TaskStatistics, TaskSummaryFields } from '#core/resources/queue-contents/task-summary.ts';
import type { DataPoint, ChartRange } from '../charts/chart-model.ts';

type Summary = Pick<TaskSummaryFields, 'sinceTime' | 'stepSeconds' | 'series' | 'releases'>;

/** Minimum number of steps in a chart, for a task that first ran only recently. */
const MIN_STEPS = 12;

/**
 * The time range of the charts. It starts with the summary or with the task's first attempt, and ends with the current
 * step.
 */
export function chartRangeOf(summary: Summary, nowMs: number): ChartRange {
  const { sinceTime, stepSeconds, series = [] } = summary;
  const stepMs = stepSeconds * 1_000;
  const lastMs = Math.max(nowMs, ...series.slice(-1).map(({ time }) => Date.parse(time)));
  const toMs = (Math.floor(lastMs / stepMs) + 1) * stepMs;
  const beginMs = Math.min(Math.floor(firstSeenMsOf(summary) / stepMs) * stepMs, toMs - MIN_STEPS * stepMs);
  return { fromMs: Math.max(Date.parse(sinceTime), beginMs), toMs, stepMs };
}

/** When the task was first seen. Infinity if none of its attempts has ended. */
function firstSeenMsOf({ series = [], releases }: Summary): number {
  const times = [...series.slice(0, 1).map(({ time }) => time), ...releases.map(({ firstSeenTime }) => firstSeenTime)];
  return Math.min(...times.map((time) => Date.parse(time)));
}

/** One data point for each step in which attempts ended. */
export function dataPointsOf(
  { series = [] }: Summary,
  numberOf: (step: TaskStatistics) => number | undefined,
): readonly DataPoint[] {
  return series.map((step) => ({ atMs: Date.parse(step.time), value: numberOf(step) }));
}

/** A count for every step since the task was first seen. A step without attempts counts as 0. */
export function countPointsOf(
  summary: Summary,
  span: ChartRange,
  countOf: (step: TaskStatistics) => number,
): readonly DataPoint[] {
  const counts = new Map(dataPointsOf(summary, countOf).map(({ atMs, value }) => [atMs, value]));
  const firstMs = firstSeenMsOf(summary);
  const { fromMs, toMs, stepMs } = span;
  return Array.from({ length: (toMs - fromMs) / stepMs }, (_, index) => fromMs + index * stepMs)
    .filter((atMs) => atMs + stepMs > firstMs)
    .map((atMs) => ({ atMs, value: counts.get(atMs) ?? 0 }));
}
