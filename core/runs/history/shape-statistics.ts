// Groups runs by their shape, with the count, failure rate and duration of each group, for `kubectl arpeggio get
// --by-shape` and the dashboard.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import type { RunDescription } from '#core/resources/workflow/run-title.ts';
import { hasFailed } from '#core/reports/why/doctor/failed-runs.ts';

export interface GroupedRun extends RunDescription {
  readonly namespace: string;
  readonly state: string;
  readonly startedAt?: string | undefined;
  readonly finishedAt?: string | undefined;
  readonly duration?: string | undefined;
}

export interface ShapeStatistics {
  readonly namespace: string;
  /** Empty for runs whose tasks are not known yet. */
  readonly shape: string;
  readonly tasks: readonly string[];
  readonly runs: number;
  readonly active: number;
  readonly succeeded: number;
  readonly failed: number;
  /** The fraction of failures among the runs that failed or succeeded. Absent if there are none. */
  readonly failureRate?: number;
  /** Of the runs that succeeded, because a failure ends a run early. */
  readonly medianMs?: number;
  readonly maxMs?: number;
}

/** Returns the most frequent shape first. Equal shapes of tasks from different modules are separate groups. */
export function statisticsByShape(runs: readonly GroupedRun[]): readonly ShapeStatistics[] {
  const groups = Map.groupBy(runs, ({ namespace, shape, tasks }) => JSON.stringify([namespace, shape, tasks]));
  return [...groups.values()]
    .flatMap((group) => (group[0] === undefined ? [] : [statisticsOf(group[0], group)]))
    .sort((a, b) => b.runs - a.runs || a.shape.localeCompare(b.shape));
}

function statisticsOf({ namespace, shape = '', tasks = [] }: GroupedRun, runs: readonly GroupedRun[]): ShapeStatistics {
  const successes = runs.filter(({ state }) => state === 'Succeeded');
  const succeeded = successes.length;
  const failed = runs.filter(hasFailed).length;
  const durations = successes
    .map(durationMsOf)
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  return {
    namespace,
    shape,
    tasks,
    runs: runs.length,
    active: runs.filter(({ finishedAt }) => finishedAt === undefined).length,
    succeeded,
    failed,
    ...defined({
      failureRate: succeeded + failed === 0 ? undefined : failed / (succeeded + failed),
      medianMs: durations[Math.floor((durations.length - 1) / 2)],
      maxMs: durations.at(-1),
    }),
  };
}

/** Prefers `duration`, because the times have only whole seconds. */
function durationMsOf({ duration, startedAt = '', finishedAt = '' }: GroupedRun): number {
  return (typeof duration === 'string' ? parseDurationMs(duration) : undefined) ?? msOf(finishedAt) - msOf(startedAt);
}

/** Formats a failure rate as a percentage that never rounds to none or all. */
export function formatFailureRate(rate: number): string {
  if (rate > 0 && rate < 0.01) return '<1%';
  return rate > 0.99 && rate < 1 ? '>99%' : `${Math.round(rate * 100)}%`;
}
