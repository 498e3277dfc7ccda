// Resolves the day or time that a user gives with `--at` to the scheduled time of one CronWorkflow run, in the time
// zone of the schedule, so that the run can be executed locally.
import { isoOf, msOf } from '#core/base/iso-date.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { runTimesOf, zonedRunTimes, type RunTimes } from '#core/runs/schedules/run-times.ts';
import { zonedText } from '#core/runs/schedules/time-text.ts';
import { timeBefore, type Timetable } from '#core/runs/schedules/timetable.ts';
import { Unusable } from '../exit-code.ts';

/** Selects one run of a CronWorkflow. */
export interface ScheduledTimeSelector {
  /** A day or a time, as the user wrote it. Undefined selects the most recent scheduled time. */
  readonly at: string | undefined;
  readonly nowMs: number;
  /** The name of the option that sets the time, such as `--at`. Used in error messages. */
  readonly option: string;
}

export interface ScheduledRunTimes extends RunTimes {
  /** False if a cluster would start no run for this time. */
  readonly isOnSchedule: boolean;
}

const dayMs = 86_400_000;
const dateTimePattern = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(?::(\d\d)(?:\.\d+)?)? ?(Z|[+-]\d\d(?::?\d\d)?)?)?$/;

/** Returns the values of `$schedule` for one run, the same as a backfill would use. Throws `Unusable`. */
export function resolveScheduledTime(
  timetable: Timetable,
  { at, nowMs, option }: ScheduledTimeSelector,
): ScheduledRunTimes {
  const ms =
    at === undefined ? timeBefore(timetable, Math.floor(nowMs / 1_000) * 1_000 + 1_000) : parseTime(at, timetable);
  if (typeof ms === 'string') throw new Unusable(plainLine(`${option} is ${at ?? ''}${ms}`));
  if (ms === undefined) throw new Unusable(`the schedule has no run time in the past; specify a time with ${option}`);
  return { ...zonedRunTimes(runTimesOf(ms, timetable), timetable), isOnSchedule: timetable.after(ms - 1) === ms };
}

/** Parses a day or a time to epoch milliseconds. Returns the end of an error message if it is invalid. */
function parseTime(text: string, timetable: Timetable): number | string {
  const [, day = '', minute, second = '00', offset] = dateTimePattern.exec(text.trim().toUpperCase()) ?? [];
  const wallClock = `${day}T${minute ?? '00:00'}:${second}`;
  const wallClockMs = msOf(wallClock);
  if (!(wallClockMs >= 0) || !isoOf(wallClockMs).startsWith(wallClock))
    return '; give a day or a time since 1970, such as 2027-01-31, 2027-01-31T02:30 or 2027-01-31T02:30:00+01:00';
  if (minute === undefined) return firstTimeOn(wallClockMs, timetable);
  return offset === undefined ? inZone(wallClockMs, timetable) : msOf(wallClock + offset.replace(/^.\d\d$/, '$&00'));
}

function firstTimeOn(midnightMs: number, { after, zone }: Timetable): number | string {
  // If daylight saving time starts or ends at midnight, the day may begin at either of two UTC offsets.
  const startMs = Math.min(
    ...offsetsAround(midnightMs, zone)
      .map((offsetMs) => midnightMs - offsetMs)
      .filter((ms) => ms + zone.offsetMsAt(ms) >= midnightMs),
  );
  const ms = after(startMs - 1);
  if (ms === undefined) return ', but the schedule has no run on that day or later; give the time of day too';
  if (ms + zone.offsetMsAt(ms) < midnightMs + dayMs) return ms;
  return `, but the schedule has no run on that day; its next run is at ${zonedText(ms, zone)}`;
}

/** Interprets a time without an offset as wall-clock time in the zone of the schedule. */
function inZone(wallClockMs: number, { zone }: Timetable): number | string {
  const moments = offsetsAround(wallClockMs, zone)
    .map((offsetMs) => wallClockMs - offsetMs)
    .filter((ms) => ms + zone.offsetMsAt(ms) === wallClockMs);
  const [first, second] = moments;
  if (first === undefined)
    return (
      ", which does not exist in the schedule's time zone (daylight saving time skips it); give only the day, or " +
      'another time'
    );
  if (second === undefined) return first;
  return `, which occurs twice in the schedule's time zone; give ${zonedText(first, zone)} or ${zonedText(second, zone)}`;
}

function offsetsAround(ms: number, zone: Timetable['zone']): readonly number[] {
  return [...new Set([zone.offsetMsAt(ms - dayMs), zone.offsetMsAt(ms + dayMs)])];
}

/** Returns the message that tells the user which scheduled time the run is for. */
export function describeScheduledTime(name: string, { time, previousTime, isOnSchedule }: ScheduledRunTimes): string {
  const unusual = isOnSchedule ? '' : ', which is not on its schedule';
  return `${name}: running for the scheduled time ${time}${unusual}; previousTime is ${previousTime}`;
}
