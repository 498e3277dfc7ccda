// Formats the times and the timing of a CronWorkflow for its status, in UTC or in the schedule's time zone.
import { isoOf } from '#core/base/iso-date.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import type { TimeZone } from './time-zone.ts';

/** Formats a time as the status stores it: `2027-01-31T08:00:00Z`. These strings sort chronologically. */
export function utcText(ms: number): string {
  return `${isoOf(ms).slice(0, 19)}Z`;
}

/** Formats the local time of a zone in RFC 3339: `2027-01-31T09:00:00+01:00`. */
export function zonedText(ms: number, zone: TimeZone): string {
  const offsetMs = zone.offsetMsAt(ms);
  // RFC 3339 cannot express an offset with seconds, which a few zones had until 1972.
  if (offsetMs === 0 || offsetMs % 60_000 !== 0) return utcText(ms);
  return `${isoOf(ms + offsetMs).slice(0, 19)}${offsetMs < 0 ? '-' : '+'}${isoOf(Math.abs(offsetMs)).slice(11, 16)}`;
}

/** Formats a timing on one line: `0 3 * * *` or `every 1h + 5m`. */
export function timingText({ cron, every = '', offset }: Timing): string {
  return cron?.join('; ') ?? `every ${every}${offset === undefined ? '' : ` + ${offset}`}`;
}
