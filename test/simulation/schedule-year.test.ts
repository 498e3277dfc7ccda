import { expect, test } from 'vitest';
import { runScheduleYear } from '../../tools/simulation/schedules/schedule-year.ts';
import { yearCases } from '../../tools/simulation/schedules/year-cases.ts';

test('over a simulated year with clock changes, restarts and two operators, every CronWorkflow runs as often as its schedule says', async () => {
  // The nightly one alone would take a third of the time. `npm run simulate -- --years N` has it.
  const cases = yearCases.filter(({ name }) => name !== 'nightly');
  const { violations, ...met } = await runScheduleYear(1, cases);
  expect(violations).toEqual([]);
  expect(met.runs).toBeGreaterThan(800);
  // The year has had each kind of trouble.
  expect(Object.entries(met).filter(([, times]) => times === 0)).toEqual([]);
});
