// Computes the next time at which a cron expression matches in a time zone, including the times that daylight saving
// changes skip or repeat.
import { monthOf, startOfMonthMs } from '#core/base/iso-date.ts';
import type { CronExpression } from './cron-expression.ts';
import type { TimeZone } from './time-zone.ts';

const minuteMs = 60_000;
const dayMs = 86_400_000;

/** How far ahead to search. February 29 falls on each weekday at least once in 40 years. */
export const horizonMs = 41 * 366 * dayMs;

/** No two UTC offsets differ by this much, so a clock change cannot affect a time that is further away. */
const changeReachMs = 2 * dayMs;

/** A cron expression with all the settings that affect its meaning. */
export interface CronRule {
  readonly expression: CronExpression;
  readonly zone: TimeZone;
  /** Whether a day matches if either its day of the month or its weekday does. Otherwise both must match. */
  readonly isEither: boolean;
  /**
   * Whether each time runs exactly once when the clocks change: a repeated time at its first occurrence, and a skipped
   * time when the gap ends. Otherwise a time runs as often as the local clock shows it.
   */
  readonly isOnce: boolean;
}

/** Returns the first matching time after `afterMs`, or undefined if there is none. */
export function nextCronTime(rule: CronRule, afterMs: number): number | undefined {
  const { zone, isOnce } = rule;
  // Each iteration searches as if the UTC offset were constant. If the offset changes before the match, the search
  // restarts from that change. For a distant match, it passes over the changes that are near neither end.
  for (let fromMs = Math.floor(afterMs) + 1; fromMs < afterMs + horizonMs;) {
    const offsetMs = zone.offsetMsAt(fromMs);
    const clockMs = nextLocalMatch(rule, isOnce ? firstUnseenLocalTime(zone, fromMs) : fromMs + offsetMs);
    if (clockMs === undefined) return undefined;
    const matchMs = clockMs - offsetMs;
    const checkedToMs = Math.min(matchMs, fromMs + changeReachMs);
    const change = zone.changeIn(fromMs, checkedToMs);
    if (change === undefined && checkedToMs === matchMs) return Math.max(fromMs, matchMs);
    fromMs = change?.atMs ?? Math.max(checkedToMs, matchMs - changeReachMs);
  }
  return undefined;
}

/** Returns the earliest local time that the clock has neither shown nor jumped over before this moment. */
function firstUnseenLocalTime(zone: TimeZone, ms: number): number {
  const clockMs = ms + zone.offsetMsAt(ms);
  const change = zone.changeIn(ms - dayMs, ms);
  if (change === undefined) return clockMs;
  const leftAtMs = change.atMs + zone.offsetMsAt(change.atMs - 1);
  return change.atMs === ms ? leftAtMs : Math.max(clockMs, leftAtMs);
}

/** Returns the first matching local time at or after `fromMs`, ignoring clock changes. */
function nextLocalMatch(rule: CronRule, fromMs: number): number | undefined {
  const lastMonth = monthOf(fromMs + horizonMs);
  for (let month = monthOf(fromMs); month <= lastMonth; month += 1) {
    const matchMs = rule.expression.months.includes((month % 12) + 1) ? nextInMonth(rule, month, fromMs) : undefined;
    if (matchMs !== undefined) return matchMs;
  }
  return undefined;
}

function nextInMonth(rule: CronRule, month: number, fromMs: number): number | undefined {
  const firstDay = startOfMonthMs(month) / dayMs;
  const endDay = startOfMonthMs(month + 1) / dayMs;
  for (let day = Math.max(firstDay, Math.floor(fromMs / dayMs)); day < endDay; day += 1) {
    if (!matchesDay(rule, day, day - firstDay + 1)) continue;
    const minute = nextInDay(rule.expression, Math.ceil((fromMs - day * dayMs) / minuteMs));
    if (minute !== undefined) return day * dayMs + minute * minuteMs;
  }
  return undefined;
}

function nextInDay({ hours, minutes }: CronExpression, fromMinute: number): number | undefined {
  for (const hour of hours) {
    if (hour * 60 + 59 < fromMinute) continue;
    const minute = minutes.find((each) => hour * 60 + each >= fromMinute);
    if (minute !== undefined) return hour * 60 + minute;
  }
  return undefined;
}

/** `day` counts from January 1, 1970, which was a Thursday. */
function matchesDay({ expression, isEither }: CronRule, day: number, dayOfMonth: number): boolean {
  const isWeekday = expression.weekdays.includes((((day + 4) % 7) + 7) % 7);
  const isDayOfMonth = expression.days.includes(dayOfMonth);
  return isEither ? isWeekday || isDayOfMonth : isWeekday && isDayOfMonth;
}
