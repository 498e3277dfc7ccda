// Formats the summary that `npm test` prints: the result of each batch of suites, and which suites did not run.
import { durationText } from '../../scripts/command.ts';
import { OTHER_SUITES, QUICK_SUITES, SERVER_SUITES, SUITES, type SuiteName } from './request.mjs';
import type { BatchResult } from './run-batch.ts';

/**
 * One line for the batch, one for each failure, and one for each test that the machine could not run. More than ten
 * files that failed in the same way share one line.
 */
export function formatBatch(result: BatchResult): string {
  const { name, passed, failed, skipped, durationMs, busyFraction, failures, skippedTests } = result;
  const mark = failed === 0 ? 'ok  ' : 'FAIL';
  const counts = `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`;
  const busy = `${Math.round(100 * busyFraction)} % busy`;
  const line = `  ${mark} ${name.padEnd(42)} ${durationText(durationMs).padStart(12)} ${busy.padStart(10)}   ${counts}`;
  const failureLines = [...Map.groupBy(failures, ({ test }) => test)].flatMap(([test, all]) =>
    all.length > 10 ? [`${all.length} files: ${test}`] : all.map(({ file }) => `${file}: ${test}`),
  );
  const skipLines = skippedTests.map(({ file, test, reason }) => `left out: ${file}: ${test} (${reason})`);
  return [line, ...[...failureLines, ...skipLines].map((text) => `         ${text}`)].join('\n');
}

/** Names the suites that are not among `suites`, and the command that runs them. */
export function formatOmittedSuites(suites: readonly SuiteName[]): string[] {
  const omitted = SUITES.filter((name) => !suites.includes(name));
  if (omitted.length === 0) return [];
  const args = omitted.join(' ').replace(QUICK_SUITES.join(' '), '--quick').replace(OTHER_SUITES.join(' '), '--rest');
  const needs = omitted.some((name) => SERVER_SUITES.includes(name)) ? ' (with Go, micromamba and root)' : '';
  return [
    `left out: ${omitted.join(', ')}. 'npm test -- ${args}' runs them${needs}, and 'npm test -- --all' everything`,
  ];
}
