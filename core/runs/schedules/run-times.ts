// The times of a run of a CronWorkflow, and how they replace placeholders such as `{$schedule: time}` in its Workflow.
// The dashboard's page imports this file, so it must not load the schemas or their library.
import { msOf } from '#core/base/iso-date.ts';
import { isRawNumber } from '#core/base/json-text.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { utcText, zonedText } from './time-text.ts';
import { timeBefore, type Timetable } from './timetable.ts';

/** `{$schedule: time}` in the spec of a run is a placeholder for its scheduled time. */
export const scheduleKey = '$schedule';

const timeNames = ['time', 'previousTime', 'lastSuccessTime'] as const;
export const timeNamesText = 'time, previousTime or lastSuccessTime';

/** The values of `$schedule`. */
export type RunTimes = Readonly<Record<(typeof timeNames)[number], string>>;

/** Returns the times of the run at `ms`. Without a status, as in a backfill, earlier runs do not matter. */
export function runTimesOf(
  ms: number,
  timetable: Timetable,
  status: CronWorkflowStatus = {},
  overlap?: string,
): RunTimes {
  const before = (timeMs: number): string => utcText(timeBefore(timetable, timeMs) ?? timeMs);
  const { lastRun = { time: before(ms), workflow: '' }, lastSuccess } = status;
  const previousTime = leavesItsPeriod(status, overlap)
    ? (lastRun.previousTime ?? before(msOf(lastRun.time)))
    : lastRun.time;
  return { time: utcText(ms), previousTime, lastSuccessTime: lastSuccess ?? lastRun.lastSuccessTime ?? previousTime };
}

/** Whether the last run was replaced, or skipped by its `limit`, so that the next run covers its period too. */
function leavesItsPeriod({ lastRun, lastOutcome }: CronWorkflowStatus, overlap: string | undefined): boolean {
  const state = lastOutcome?.time === lastRun?.time ? lastOutcome?.state : undefined;
  return state === 'Skipped' || (state === 'Cancelled' && overlap === 'Replace');
}

/** Returns the times as a task gets them: in the schedule's time zone, and none after `time`, even if a clock is slow. */
export function zonedRunTimes({ time, previousTime, lastSuccessTime }: RunTimes, { zone }: Timetable): RunTimes {
  const zoned = (text: string): string => zonedText(Math.min(msOf(text), msOf(time)), zone);
  return { time: zoned(time), previousTime: zoned(previousTime), lastSuccessTime: zoned(lastSuccessTime) };
}

/** Returns `workflow` with a time in place of each `{$schedule: …}`, or undefined if a placeholder is invalid. */
export function fillRunTimes(workflow: Fields, times: RunTimes): Fields | undefined {
  const wrong: unknown[] = [];
  const fill = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || isRawNumber(value)) return value;
    if (Array.isArray(value)) return value.map(fill);
    const entries = Object.entries(value);
    if (!Object.hasOwn(value, scheduleKey)) return Object.fromEntries(entries.map(([key, each]) => [key, fill(each)]));
    const name = timeNames.find((each) => entries.length === 1 && each === entries[0]?.[1]);
    return name === undefined ? wrong.push(value) : times[name];
  };
  const filled = fill(workflow) as Fields;
  return wrong.length === 0 ? filled : undefined;
}
