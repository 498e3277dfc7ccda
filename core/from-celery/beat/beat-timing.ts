// Converts the `schedule` of a Celery beat entry (a crontab, an interval or a timedelta, as Python prints it) to the
// `cron` or `every` of a CronWorkflow.
import { fail, ok, type Result } from '#core/base/result.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import { parseCronExpression } from '#core/schedules/cron-expression.ts';
import { numberOf } from '../options/celery-time.ts';
import { crontabLine } from './crontab-line.ts';

export interface BeatTiming {
  readonly timing: Timing;
  /** Celery printed the interval with two decimals, so it may be a little longer or shorter. */
  readonly isRounded: boolean;
}

const unitSeconds: Readonly<Record<string, number>> = { second: 1, minute: 60, hour: 3_600, day: 86_400 };

/** The error is a clause that says why the schedule cannot be converted. */
export function beatTiming(schedule: unknown): Result<BeatTiming, string> {
  const text = typeof schedule === 'string' ? schedule : '';
  if (/^<\w*crontab: /.test(text)) return cronTiming(text);
  const [, count, unit = ''] = /^<freq: ([\d.]+) (second|minute|hour|day)s?>$/.exec(text) ?? [];
  if (count !== undefined) return printedInterval(count, unitSeconds[unit] ?? 1);
  const seconds = numberOf(schedule) ?? secondsOfTimedelta(text);
  if (seconds === undefined) return fail('its schedule is neither a crontab nor an interval');
  return intervalTiming(seconds, false);
}

function cronTiming(printed: string): Result<BeatTiming, string> {
  const text = crontabLine(printed);
  if (!text.ok) return text;
  const expression = parseCronExpression(text.value);
  const days = expression.ok && expression.value.hasTwoKindsOfDays ? ({ days: 'Both' } as const) : {};
  return ok({ timing: { cron: [text.value], ...days }, isRounded: false });
}

/** Undoes Celery's rounding: `1.33 hours` becomes the roundest interval that prints like that, 80 minutes. */
function printedInterval(count: string, unit: number): Result<BeatTiming, string> {
  const seconds = Number(count) * unit;
  const rounded = [3_600, 60, 1].map((step) => Math.round(seconds / step) * step);
  return intervalTiming(rounded.find((each) => Math.abs(each - seconds) <= unit * 0.005_01) ?? seconds, unit > 60);
}

/** `1 day, 2:30:00`, as `str` prints it. */
function secondsOfTimedelta(text: string): number | undefined {
  const match = /^(?:(\d+) days?, )?(\d+):(\d\d):(\d\d(?:\.\d+)?)$/.exec(text);
  if (match === null) return undefined;
  return Number(match.at(1) ?? 0) * 86_400 + Number(match[2]) * 3_600 + Number(match[3]) * 60 + Number(match[4]);
}

function intervalTiming(seconds: number, isRounded: boolean): Result<BeatTiming, string> {
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > 365 * 86_400)
    return fail(`its interval is ${seconds} s, but spec.every accepts only whole seconds up to a year`);
  const parts = { h: Math.floor(seconds / 3_600), m: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  const every = Object.entries(parts).map(([unit, count]) => (count === 0 ? '' : `${count}${unit}`));
  return ok({ timing: { every: every.join('') }, isRounded });
}
