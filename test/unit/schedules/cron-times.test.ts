import { expect, test, vi } from 'vitest';
import { parseCronExpression } from '#core/runs/schedules/cron-expression.ts';
import { nextCronTime } from '#core/runs/schedules/cron-times.ts';
import { TimeZone } from '#core/runs/schedules/time-zone.ts';

test('the search for a leap day 39 years ahead tests only the days of February, and the clock changes of a few days', () => {
  const parsed = parseCronExpression('0 3 29 2 sun');
  const zone = TimeZone.named('Europe/Berlin');
  if (!parsed.ok || zone === undefined) throw new Error('the schedule is invalid');
  const weekdays = [...parsed.value.weekdays];
  const testsDay = vi.spyOn(weekdays, 'includes');
  const readsOffset = vi.spyOn(Intl.DateTimeFormat.prototype as { format: unknown }, 'format', 'get');
  const rule = { expression: { ...parsed.value, weekdays }, zone, isEither: false, isOnce: true };
  const nextMs = nextCronTime(rule, Date.parse('2089-01-01T00:00Z'));
  const offsetsRead = readsOffset.mock.calls.length;
  readsOffset.mockRestore();
  expect(nextMs).toBe(Date.parse('2128-02-29T03:00+01:00'));
  expect(testsDay.mock.calls.length).toBeLessThan(41 * 29);
  expect(offsetsRead).toBeLessThan(20);
});
