import { runScheduleYear } from './schedule-year.ts';

/**
 * Implements `npm run simulate -- --years`: simulates a year of CronWorkflows for each seed, and prints a line for
 * each. Returns whether every schedule followed its rule.
 */
export async function runScheduleYears(from: number, count: number): Promise<boolean> {
  let passed = 0;
  for (let seed = from; seed < from + count; seed += 1) {
    const { violations, ...counts } = await runScheduleYear(seed);
    const facts = Object.entries(counts).map(([what, times]) => `${times} ${what}`);
    console.log(`seed ${seed}: ${facts.join(', ')}`);
    for (const violation of violations.slice(0, 10)) console.log(`  ${violation}`);
    if (violations.length === 0) passed += 1;
  }
  console.log(`in ${passed} of ${count} years every schedule ran as its rule says`);
  return passed === count;
}
