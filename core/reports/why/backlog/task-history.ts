// Compares a task with its own past, as the attempt record in Redis has it: how long it usually takes, how often it
// usually runs, and whether it has become slower, with a release or without one.
import { emptyHistogram, mergeHistograms, quantileMs } from '#core/tasks/attempts/aggregate/duration-histogram.ts';
import type { DurationHistogram } from '#core/tasks/attempts/aggregate/duration-histogram.ts';
import { countedOutcomes, type Tally } from '#core/tasks/attempts/aggregate/tally.ts';
import { latestReleaseChange, releaseLabel, type ReleaseTally } from '#core/tasks/attempts/aggregate/task-profile.ts';

export interface TaskHistory {
  readonly releases: readonly ReleaseTally[];
  /** The minutes of the last two hours in which attempts ended, the oldest first. */
  readonly minutes: readonly (readonly [startMs: number, tally: Tally])[];
}

export const noHistory: TaskHistory = { releases: [], minutes: [] };

const minuteMs = 60_000;

export function meanMsOf({ sumMs, count }: DurationHistogram): number {
  return count === 0 ? 0 : sumMs / count;
}

function merged(tallies: readonly Tally[]): DurationHistogram {
  const sum = emptyHistogram();
  for (const { ran } of tallies) mergeHistograms(sum, ran);
  return sum;
}

/** Returns the running times of all known successes: on this pool if it has had any, because pools differ in speed. */
export function usualTimesOf({ releases, minutes }: TaskHistory, pool: string): DurationHistogram {
  const sources = [
    releases.filter((release) => release.pool === pool).map(({ tally }) => tally),
    releases.map(({ tally }) => tally),
    minutes.map(([, tally]) => tally),
  ];
  return sources.map(merged).find(({ count }) => count > 0) ?? emptyHistogram();
}

/** Returns the attempts per minute in the half hour before a time. Undefined if no whole minute is on record. */
export function usualRateOf(histories: readonly TaskHistory[], beforeMs: number): number | undefined {
  const minutes = histories.flatMap((history) => history.minutes);
  const untilMs = Math.floor(beforeMs / minuteMs) * minuteMs;
  // The first minute on record may be incomplete.
  const firstMs = minutes.reduce((first, [startMs]) => Math.min(first, startMs + minuteMs), Infinity);
  const fromMs = Math.max(firstMs, untilMs - 30 * minuteMs);
  if (fromMs >= untilMs) return undefined;
  const counts = minutes
    .filter(([startMs]) => startMs >= fromMs && startMs < untilMs)
    .flatMap(([, tally]) => countedOutcomes.map((outcome) => tally[outcome]));
  return counts.reduce((sum, count) => sum + count, 0) / ((untilMs - fromMs) / minuteMs);
}

export interface Slowdown {
  readonly usualMs: number;
  readonly runMs: number;
  readonly sinceMs: number;
  /** Absent if no release began at that time. */
  readonly release?: string;
}

/** An older release counts as the normal state. */
const maxReleaseAgeMs = 24 * 3_600_000;

/** Returns the slowdown if the `recent` running times are clearly longer than the task's earlier ones. */
export function slowdownOf(recent: DurationHistogram, history: TaskHistory, nowMs: number): Slowdown | undefined {
  const found = stepOf(history.minutes);
  const change = latestReleaseChange(history.releases);
  const step = found && isSlower(recent, found.before) ? found : undefined;
  if (change !== undefined && nowMs - change.after.firstAtMs <= maxReleaseAgeMs) {
    const { before, after } = change;
    const isDueToRelease = isSlower(after.tally.ran, before.tally.ran) && !wasFastAtFirst(after, recent, step);
    if (isDueToRelease && isSlower(recent, before.tally.ran))
      return {
        usualMs: meanMsOf(before.tally.ran),
        // Right after a rollout, the recent attempts include those of the old release.
        runMs: Math.max(meanMsOf(recent), meanMsOf(after.tally.ran)),
        sinceMs: after.firstAtMs,
        release: releaseLabel(after, before),
      };
  }
  return step && { usualMs: meanMsOf(step.before), runMs: meanMsOf(recent), sinceMs: step.atMs };
}

/** A release that began at the usual speed is not to blame for what happened later. */
function wasFastAtFirst(release: ReleaseTally, recent: DurationHistogram, step: Step | undefined): boolean {
  if (step === undefined) return false;
  const hadFasterRuns = 1.5 * quantileMs(release.tally.ran, 0.1) < quantileMs(recent, 0.1);
  return hadFasterRuns || release.firstAtMs < step.lastUsualMs - minuteMs;
}

interface Step {
  readonly before: DurationHistogram;
  /** The starts of the last minute before the step, and of the first one after it. */
  readonly lastUsualMs: number;
  readonly atMs: number;
}

/** Finds the change point: the split of the minutes that explains most of the rise in the mean running time. */
function stepOf(all: TaskHistory['minutes']): Step | undefined {
  const minutes = all.filter(([, { ran }]) => ran.count > 0);
  const total = merged(minutes.map(([, tally]) => tally));
  let count = 0;
  let sumMs = 0;
  let best = -1;
  let bestScore = 0;
  for (const [at, [, { ran }]] of minutes.slice(0, -1).entries()) {
    count = count + ran.count;
    sumMs = sumMs + ran.sumMs;
    const riseMs = (total.sumMs - sumMs) / (total.count - count) - sumMs / count;
    const score = riseMs * Math.sqrt(count * (total.count - count));
    if (score > bestScore) {
      best = at;
      bestScore = score;
    }
  }
  const lastUsual = minutes[best];
  const next = minutes[best + 1];
  if (lastUsual === undefined || next === undefined) return undefined;
  const before = merged(minutes.slice(0, best + 1).map(([, tally]) => tally));
  return { before, lastUsualMs: lastUsual[0], atMs: next[0] };
}

const minSamples = 3;
const minRatio = 1.2;
const minRiseMs = 20;
const minStandardErrors = 3;

/** Whether the mean has risen by more than chance explains, and not only because of one or two outliers. */
function isSlower(recent: DurationHistogram, usual: DurationHistogram): boolean {
  if (Math.min(recent.count, usual.count) < minSamples) return false;
  const meanMs = meanMsOf(recent);
  const usualMs = meanMsOf(usual);
  const standardErrorMs = deviationMsOf(usual) * Math.sqrt(1 / recent.count + 1 / usual.count);
  const thirdLongestMs = quantileMs(recent, (recent.count - 2.5) / recent.count);
  const neededMs = Math.max(usualMs * (minRatio - 1), minRiseMs, minStandardErrors * standardErrorMs);
  return meanMs - usualMs >= neededMs && thirdLongestMs > usualMs * 1.1;
}

/** Estimates the standard deviation from evenly spaced quantiles. */
function deviationMsOf(durations: DurationHistogram): number {
  const points = 100;
  const meanMs = meanMsOf(durations);
  const squares = Array.from({ length: points }, (_, at) => (quantileMs(durations, (at + 0.5) / points) - meanMs) ** 2);
  return Math.sqrt(squares.reduce((sum, square) => sum + square, 0) / points);
}
