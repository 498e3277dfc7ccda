import { expect, test } from 'vitest';
import type { Timing } from '#core/resources/schedules/timing.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { zonedText } from '#core/runs/schedules/time-text.ts';
import { readTimetable, timeBefore, timesIn } from '#core/runs/schedules/timetable.ts';

const berlin = (line: string, more: Timing = {}): Timing => ({ cron: [line], timeZone: 'Europe/Berlin', ...more });

// prettier-ignore
test.each<[string, Timing, string, string[]]>([
  ['a time that the clocks skip runs when the gap ends', berlin('30 2 * * *'), '2026-03-28T12:00Z', ['2026-03-29T03:00:00+02:00', '2026-03-30T02:30:00+02:00']],
  ['several skipped times and the end of the gap are one run', berlin('0,30 2,3 * * *'), '2026-03-28T12:00Z', ['2026-03-29T03:00:00+02:00', '2026-03-29T03:30:00+02:00']],
  ['a repeated time runs at its first occurrence', berlin('30 2 * * *'), '2026-10-24T12:00Z', ['2026-10-25T02:30:00+02:00', '2026-10-26T02:30:00+01:00']],
  ['a repeated time does not run again when the next time is computed during the repetition', berlin('30 2 * * *'), '2026-10-25T01:10Z', ['2026-10-26T02:30:00+01:00']],
  ['an hourly schedule runs every real hour', berlin('30 * * * *'), '2026-10-25T00:00Z', ['2026-10-25T02:30:00+02:00', '2026-10-25T02:30:00+01:00']],
  ['Once makes an hourly schedule skip the repeated hour', berlin('30 * * * *', { clockChanges: 'Once' }), '2026-10-25T00:00Z', ['2026-10-25T02:30:00+02:00', '2026-10-25T03:30:00+01:00']],
  ['Follow does not catch up on a skipped time', berlin('30 2 * * *', { clockChanges: 'Follow' }), '2026-03-28T12:00Z', ['2026-03-30T02:30:00+02:00']],
  ['a cron line with a star follows a clock change of half an hour', { cron: ['0 */2 * * *'], timeZone: 'Australia/Lord_Howe' }, '2023-04-01T12:00Z', ['2023-04-02T00:00:00+11:00', '2023-04-02T02:00:00+10:30']],
  ['a day that a zone left out runs when the gap ends', { cron: ['0 12 * * *'], timeZone: 'Pacific/Apia' }, '2011-12-30T00:00Z', ['2011-12-31T00:00:00+14:00', '2011-12-31T12:00:00+14:00']],
  ['a cron range wraps around, and its step counts along it', { cron: ['0 22-4/3 * * *'] }, '2026-01-01T12:00Z', ['2026-01-01T22:00:00Z', '2026-01-02T01:00:00Z', '2026-01-02T04:00:00Z']],
  ['the weekday 7 is Sunday', { cron: ['0 0 * * 6-7'] }, '2026-01-01T00:00Z', ['2026-01-03T00:00:00Z', '2026-01-04T00:00:00Z', '2026-01-10T00:00:00Z']],
  ['a cron step after a number runs to the end of the field', { cron: ['40/15 0 ? JAN *'] }, '2026-01-01T00:00Z', ['2026-01-01T00:40:00Z', '2026-01-01T00:55:00Z', '2026-01-02T00:40:00Z']],
  ['the next time is found even for the rarest day', { cron: ['0 0 29 2 sun'], days: 'Both' }, '2089-01-01T00:00Z', ['2128-02-29T00:00:00Z']],
  ['a yearly time that the clocks skip runs when the gap ends', berlin('30 2 29 3 *'), '2025-06-01T00:00Z', ['2026-03-29T03:00:00+02:00', '2027-03-29T02:30:00+02:00']],
  ['Follow runs a yearly time that the clocks repeat twice', berlin('30 2 25 10 *', { clockChanges: 'Follow' }), '2026-01-01T00:00Z', ['2026-10-25T02:30:00+02:00', '2026-10-25T02:30:00+01:00', '2027-10-25T02:30:00+02:00']],
  ['a time that two cron lines share runs once', { cron: ['@daily', '0 */12 * * *'] }, '2026-01-01T00:00Z', ['2026-01-01T12:00:00Z', '2026-01-02T00:00:00Z', '2026-01-02T12:00:00Z']],
  ['an interval set with every counts from 1970', { every: '7h', offset: '90s' }, '1970-01-02T00:00Z', ['1970-01-02T04:01:30Z', '1970-01-02T11:01:30Z']],
])("a CronWorkflow's run times are computed correctly from its schedule and time zone: %s", (_, timing, after, wanted) => {
  const timetable = readTimetable(timing);
  if (!timetable.ok) throw new Error(summariseProblems(timetable.error));
  const times = timesIn(timetable.value, { afterMs: Date.parse(after), throughMs: Infinity, maxCount: wanted.length });
  expect(times.map((ms) => zonedText(ms, timetable.value.zone))).toEqual(wanted);
  expect(times.slice(1).map((ms) => timeBefore(timetable.value, ms))).toEqual(times.slice(0, -1));
});

test.each<[Timing, RegExp]>([
  [{ cron: ['@daily', '61 * * * *'] }, /^spec.cron\[1\]: has "61" as its minute; write \*, a number from 0 to 59/],
  [{ cron: ['*/0 * * * *'] }, /has "\*\/0" as its minute/],
  [{ cron: ['0 0 L * *'] }, /has "L" as its day of the month/],
  [{ cron: ['0 0 0 * * *'] }, /needs five fields and has 6.*for an interval in seconds, use the field every/],
  [{ cron: ['CRON_TZ=UTC 0 0 * * *'] }, /set timeZone instead/],
  [{ cron: ['@every 5m'] }, /use the field every instead/],
  [{ cron: ['@reboot'] }, /is not a known shorthand; use one of @hourly/],
  [{ cron: ['0 0 13 * fri'] }, /set days: Both .* or days: Either/],
  [{ cron: ['0 0 30 2 *'] }, /never matches/],
  [
    { cron: ['@daily'], timeZone: 'BST' },
    /^spec.timeZone: is "BST", .*abbreviations are ambiguous; write a name such as/,
  ],
  [{ cron: ['@daily'], timeZone: 'ist' }, /^spec.timeZone: is "ist", .*abbreviations are ambiguous/],
  [{ cron: ['@daily'], timeZone: 'Europe/Berln' }, /^spec.timeZone: .*did you mean Europe\/Berlin\?/],
  [{ every: '1500ms' }, /^spec.every: must be a whole number of seconds/],
  [{ every: '0s' }, /^spec.every: .*1s or more/],
  [{ every: '1h', offset: '60m' }, /^spec.offset: .*less than every/],
])('the invalid CronWorkflow schedule %j is rejected with advice on how to fix it', (timing, message) => {
  const timetable = readTimetable(timing);
  expect(timetable.ok ? 'accepted' : summariseProblems(timetable.error)).toMatch(message);
});
