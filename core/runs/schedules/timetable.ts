// Validates the timing of a CronWorkflow (cron expressions or an interval, and a time zone), and compiles it into a
// timetable: a function that returns the next scheduled time.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { nearestWord } from '#core/base/nearest-word.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { parseCronExpression, type CronExpression } from './cron-expression.ts';
import { horizonMs, nextCronTime, type CronRule } from './cron-times.ts';
import { TimeZone } from './time-zone.ts';

/** The times of a schedule. All of them are whole seconds. */
export interface Timetable {
  readonly zone: TimeZone;
  /** Returns the first time after this moment, or undefined if there is none. */
  readonly after: (ms: number) => number | undefined;
}

type Parsed<T> = Result<T, readonly SpecProblem[]>;

const failAt = (path: string, message: string) => fail([{ path, message }]);

/** Picks the fields of a spec that determine its times. */
export function timingOf({ cron, every, offset, timeZone, days, clockChanges }: Timing): Timing {
  return defined({ cron, every, offset, timeZone, days, clockChanges });
}

export function readTimetable(timing: Timing): Parsed<Timetable> {
  const { cron, timeZone = 'UTC' } = timing;
  if (isAbbreviation(timeZone)) return failAt('spec.timeZone', abbreviationError(timeZone));
  const zone = TimeZone.named(timeZone);
  if (zone === undefined) return failAt('spec.timeZone', unknownZoneError(timeZone));
  if (cron === undefined) return readInterval(timing, zone);
  const parsedRules = cron.map((text) => readRule(text, timing, zone));
  const problems = parsedRules.flatMap((expression, at) =>
    expression.ok
      ? []
      : [{ path: `spec.cron[${at}]`, message: `${expression.error}; it is ${JSON.stringify(cron[at])}` }],
  );
  if (problems.length > 0) return fail(problems);
  const rules = parsedRules.flatMap((expression) => (expression.ok ? [memoized(expression.value)] : []));
  const after = (ms: number): number | undefined => {
    const first = Math.min(...rules.map((next) => next(ms) ?? Infinity));
    return first === Infinity ? undefined : first;
  };
  return ok({ zone, after });
}

/** Caches the last result, so that a rare cron expression is not evaluated again for each time of a frequent one. */
function memoized(rule: CronRule): Timetable['after'] {
  let last: { readonly afterMs: number; readonly nextMs: number | undefined } | undefined;
  return (afterMs) => {
    if (last === undefined || afterMs < last.afterMs || afterMs >= (last.nextMs ?? Infinity))
      last = { afterMs, nextMs: nextCronTime(rule, afterMs) };
    return last.nextMs;
  };
}

/** The three-letter names that the time zone database has. */
const shortZones = new Set('CET EET EST GMT HST MET MST PRC ROC ROK UCT UTC WET'.split(' '));

/**
 * Node accepts further abbreviations and picks one of their meanings: its BST is in Bangladesh, and its AST in Alaska.
 */
function isAbbreviation(name: string): boolean {
  return /^[a-z]{3}$/i.test(name) && !shortZones.has(name.toUpperCase());
}

function abbreviationError(name: string): string {
  return (
    `is ${JSON.stringify(name)}, but time zone abbreviations are ambiguous; write a name such as Europe/London ` +
    'or America/Chicago'
  );
}

function unknownZoneError(name: string): string {
  const near = nearestWord(name, Intl.supportedValuesOf('timeZone'));
  const advice = near === undefined ? 'write a name such as Europe/Berlin or UTC' : `did you mean ${near}?`;
  return `is ${JSON.stringify(name)}, which is not a known time zone; ${advice}`;
}

function readRule(text: string, { days, clockChanges }: Timing, zone: TimeZone): Result<CronRule, string> {
  const parsed = parseCronExpression(text);
  if (!parsed.ok) return parsed;
  const expression = parsed.value;
  if (expression.hasTwoKindsOfDays && days === undefined)
    return fail(
      'restricts both the day of the month and the weekday; set days: Both if a day must match both, as in ' +
        'Celery, or days: Either, as in cron',
    );
  const isEither = expression.hasTwoKindsOfDays && days === 'Either';
  if (!isEither && !hasDate(expression)) return fail('never matches, because none of its months has such a day');
  return ok({
    expression,
    zone,
    isEither,
    isOnce: clockChanges === undefined ? expression.isFixed : clockChanges === 'Once',
  });
}

const maxDaysInMonth = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

function hasDate({ days, months }: CronExpression): boolean {
  return months.some((month) => Math.min(...days) <= (maxDaysInMonth[month - 1] ?? 0));
}

function readInterval({ every = '', offset = '0s' }: Timing, zone: TimeZone): Parsed<Timetable> {
  const everyMs = parseDurationMs(every) ?? 0;
  const offsetMs = parseDurationMs(offset) ?? 0;
  if (everyMs === 0 || everyMs % 1_000 !== 0)
    return failAt('spec.every', `must be a whole number of seconds, and 1s or more; it is ${JSON.stringify(every)}`);
  if (offsetMs >= everyMs || offsetMs % 1_000 !== 0)
    return failAt(
      'spec.offset',
      `must be a whole number of seconds, and less than every; it is ${JSON.stringify(offset)}`,
    );
  return ok({ zone, after: (ms) => (Math.floor((ms - offsetMs) / everyMs) + 1) * everyMs + offsetMs });
}

/** Returns the first times after `afterMs`, up to and including `throughMs`. */
export function timesIn(
  { after }: Timetable,
  { afterMs, throughMs, maxCount }: { readonly afterMs: number; readonly throughMs: number; readonly maxCount: number },
): readonly number[] {
  const times: number[] = [];
  for (let ms = after(afterMs); ms !== undefined && ms <= throughMs && times.length < maxCount; ms = after(ms))
    times.push(ms);
  return times;
}

/** Returns the last time before this moment. It is found by searching forwards, so it agrees with `after`. */
export function timeBefore({ after }: Timetable, ms: number): number | undefined {
  const hasOne = (backMs: number): boolean => (after(ms - backMs) ?? Infinity) < ms;
  let short = 0;
  let long = 1_000;
  for (; !hasOne(long); [short, long] = [long, long * 2]) if (long > horizonMs) return undefined;
  while (long - short > 1_000) {
    const middle = (short + long) / 2;
    if (hasOne(middle)) long = middle;
    else short = middle;
  }
  return after(ms - long);
}
