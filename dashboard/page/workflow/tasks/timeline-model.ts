// Computes the bars of a run's timeline (a Gantt chart) from the due, start and end times of its tasks. `timeline.tsx`
// draws them.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { signalTitleOf } from '#core/reports/why/runs/why-signal.ts';
import { parseTimestamp } from '../../text/format-time.ts';
import type { RunTask } from './run-task.ts';
import { taskDurationsOf, type TaskDurations, type TimedTask } from './task-durations.ts';

/** A task, or a wait for a signal, which has no `metadata`. */
export type TimelineEntry = TimedTask & Pick<RunTask, 'task' | 'step'> & Partial<RunTask>;

/** Status does not say since when a received signal was awaited, so that one is only a point in time. */
export function signalEntriesOf({ waitingFor = [], signals = [] }: WorkflowStatus = {}): readonly TimelineEntry[] {
  return [
    ...waitingFor.map((each) => ({
      task: `signal ${signalTitleOf(each)}`,
      step: each.step,
      state: 'WaitingForSignal',
      dueAt: each.since,
    })),
    ...signals.map((each) => ({
      task: `signal ${signalTitleOf(each)} received`,
      step: 0,
      state: each.rejected === true ? 'Rejected' : 'Succeeded',
      dueAt: each.at,
      finishedAt: each.at,
    })),
  ];
}

/** One task on the timeline. Positions are fractions of the timeline's width, from 0 to 1. */
export interface TimelineBar {
  readonly task: TimelineEntry;
  readonly from: number;
  readonly to: number;
  /** The position at which the task stopped waiting and started running. Undefined if unknown. */
  readonly began: number | undefined;
  readonly spans: TaskDurations;
}

export interface Timeline {
  readonly bars: readonly TimelineBar[];
  readonly spanMs: number;
}

/** Orders the tasks by when they became due, and omits those that never did. */
export function timelineOf(tasks: readonly TimelineEntry[], nowMs: number): Timeline {
  const spans = tasks.flatMap((task) => {
    const from = parseTimestamp(task.dueAt);
    const durations = taskDurationsOf(task, nowMs);
    return from === undefined || durations === undefined
      ? []
      : [{ task, from, to: from + lengthOf(durations), own: durations }];
  });
  const begin = spans.reduce((min, { from }) => Math.min(min, from), Infinity);
  const end = spans.reduce((max, { to }) => Math.max(max, to), -Infinity);
  const spanMs = Math.max(1, end - begin);
  const bars = spans
    .sort((a, b) => a.from - b.from || a.task.step - b.task.step)
    .map(({ task, from, to, own }) => ({
      task,
      from: (from - begin) / spanMs,
      to: (to - begin) / spanMs,
      began: own.waitedMs === undefined ? undefined : (from + own.waitedMs - begin) / spanMs,
      spans: own,
    }));
  return { bars, spanMs: spans.length === 0 ? 0 : spanMs };
}

/** The length of a bar. It excludes the short delay until the operator learns that the task has ended. */
function lengthOf({ waitedMs = 0, ranMs, totalElapsedMs }: TaskDurations): number {
  return ranMs === undefined ? totalElapsedMs : Math.min(totalElapsedMs, waitedMs + ranMs);
}
