import { describe, expect, test } from 'vitest';
import { formatBatch } from '../../../tools/test-run/summary.ts';
import { failuresOf, skippedTestsOf, sumOf, tallyOf, type VitestReport } from '../../../tools/test-run/tally.ts';

function report(statuses: string[], files: VitestReport['testResults'] = []): VitestReport {
  const count = (status: string): number => statuses.filter((one) => one === status).length;
  return {
    numPassedTests: count('passed'),
    numFailedTests: count('failed'),
    numPendingTests: count('pending'),
    numTodoTests: count('todo'),
    testResults: files,
  };
}
const failedTest = { name: 'a.test.ts', status: 'failed', assertionResults: [{ fullName: 'adds', status: 'failed' }] };
const brokenFile = { name: 'b.test.ts', status: 'failed', assertionResults: [] };
const failedHook = { name: 'c.test.ts', status: 'failed', assertionResults: [{ fullName: 'adds', status: 'passed' }] };

describe("the test runner's count of a suite's results", () => {
  test.each([
    { why: 'counts passed tests', report: report(['passed', 'passed']), code: 0, want: [2, 0, 0] },
    { why: 'counts a failed test once', report: report(['passed', 'failed'], [failedTest]), code: 1, want: [1, 1, 0] },
    { why: 'counts a file that did not load', report: report(['passed'], [brokenFile]), code: 1, want: [1, 1, 0] },
    { why: 'counts a file whose hook threw', report: report(['passed'], [failedHook]), code: 1, want: [1, 1, 0] },
    { why: 'never calls a failing run clean', report: report(['passed']), code: 1, want: [1, 1, 0] },
    { why: 'counts a run without report as failed', report: undefined, code: 0, want: [0, 1, 0] },
    { why: 'does not hide what was skipped', report: report(['pending', 'todo']), code: 0, want: [0, 0, 2] },
  ])(
    "gives the numbers of passed, failed and skipped tests from Vitest's report: it $why",
    ({ report: seen, code, want }) => {
      const { passed, failed, skipped } = tallyOf(seen, code, []);
      expect([passed, failed, skipped]).toEqual(want);
    },
  );

  test('names the failed tests', () => {
    const passed = { ...failedHook, status: 'passed' };
    expect(failuresOf(report([], [failedTest, passed, failedHook]), 1, [])).toEqual([
      { file: 'a.test.ts', test: 'adds' },
      { file: 'c.test.ts', test: 'it did not load, or a hook failed' },
    ]);
  });

  test('counts a selected file that did not run as a failure, even if Vitest reports success', () => {
    const seen = report(['passed'], [{ ...failedHook, status: 'passed' }]);
    const files = ['c.test.ts', 'd.test.ts'];
    expect(tallyOf(seen, 0, files)).toMatchObject({ passed: 1, failed: 1 });
    expect(failuresOf(seen, 0, files)).toEqual([{ file: 'd.test.ts', test: 'it did not run' }]);
  });

  test('marks every file to be rerun by `--failed` after an error outside all tests', () => {
    const seen = report(['passed'], [{ ...failedHook, status: 'passed' }]);
    expect([0, 1].map((code) => failuresOf(seen, code, ['c.test.ts']).length)).toEqual([0, 1]);
  });

  test('can be added to the counts of other suites', () => {
    const one = { passed: 1, failed: 2, skipped: 3 };
    expect(sumOf([one, one])).toEqual({ passed: 2, failed: 4, skipped: 6 });
    expect(sumOf([])).toEqual({ passed: 0, failed: 0, skipped: 0 });
  });
});

test("the test runner's summary names a test skipped for a missing prerequisite, but not a test skipped because it does not apply", () => {
  const assertionResults = [
    { fullName: 'with Celery 5.2', status: 'skipped', meta: { skipReason: 'needs Python 3.11' } },
    { fullName: 'only on Redis', status: 'skipped', meta: {} },
  ];
  const seen = report(['pending', 'pending'], [{ name: 'a.test.ts', status: 'passed', assertionResults }]);
  const batch = { name: 'golden', durationMs: 1, busyFraction: 1, failures: [], times: [] };
  const [, ...lines] = formatBatch({ ...batch, ...tallyOf(seen, 0, []), skippedTests: skippedTestsOf(seen) }).split(
    '\n',
  );
  expect(lines.map((line) => line.trim())).toEqual(['left out: a.test.ts: with Celery 5.2 (needs Python 3.11)']);
});
