// Renders how long a task of a run waited and ran: as a table cell, as text for the timeline, and as entries for the
// side panels.
import { useNow } from '../../connection/use-now.ts';
import type { Detail } from '../../parts/detail-list.tsx';
import { formatTimeSpan } from '../../text/format-time.ts';
import { taskDurationsOf, type TaskDurations, type TimedTask } from './task-durations.ts';

const unknownStartMessage =
  'The start time of this task is not known: its attempt is no longer recorded, or its worker is not in a ' +
  'WorkerPool.';

/** The waiting time or running time of a task, for a table cell. */
export function DurationCell({ task, part }: { readonly task: TimedTask; readonly part: 'waitedMs' | 'ranMs' }) {
  const durations = taskDurationsOf(task, useNow());
  if (durations === undefined) return null;
  if (durations.waitedMs === undefined)
    return <span title={`${describeDurations(durations)}. ${unknownStartMessage}`}>unknown</span>;
  const ms = durations[part];
  return ms === undefined ? null : <span>{formatTimeSpan(ms)}</span>;
}

/** `waited 12 min, ran 1.5 s` */
export function describeDurations({ waitedMs, ranMs, totalElapsedMs }: TaskDurations): string {
  if (waitedMs === undefined) return `${formatTimeSpan(totalElapsedMs)} including waiting time`;
  return `waited ${formatTimeSpan(waitedMs)}${ranMs === undefined ? '' : `, ran ${formatTimeSpan(ranMs)}`}`;
}

export function useTimingDetails(task: TimedTask | undefined): readonly Detail[] {
  const nowMs = useNow();
  const durations = task && taskDurationsOf(task, nowMs);
  if (durations === undefined) return [];
  const { waitedMs, ranMs } = durations;
  if (waitedMs === undefined) return [['Took', `${describeDurations(durations)}. ${unknownStartMessage}`]];
  return [
    ['Waited', formatTimeSpan(waitedMs)],
    ['Ran', ranMs === undefined ? undefined : formatTimeSpan(ranMs)],
  ];
}
