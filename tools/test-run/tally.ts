/** The counts of a test run. `failed` is never 0 when something went wrong, even outside a test. */
export type Tally = { readonly passed: number; readonly failed: number; readonly skipped: number };

/** The part of vitest's JSON report that is read here. */
export type VitestReport = {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTodoTests: number;
  readonly testResults: readonly {
    /** The path of the file. */
    readonly name: string;
    readonly status: string;
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
};

/**
 * Counts the tests of a suite from vitest's report and exit code. A file that fails without a failed test counts as one
 * failure: it did not load, or a hook threw. So does a run without a report, or one that fails for any other reason.
 */
export function tallyOf(report: VitestReport | undefined, exitCode: number): Tally {
  if (report === undefined) return { passed: 0, failed: 1, skipped: 0 };
  const failed = report.numFailedTests + report.testResults.filter(isBroken).length;
  return {
    passed: report.numPassedTests,
    failed: failed === 0 && exitCode !== 0 ? 1 : failed,
    skipped: report.numPendingTests + report.numTodoTests,
  };
}

/** Each failed test, and each file that failed without one. */
export function failuresOf(report: VitestReport | undefined): { readonly file: string; readonly test: string }[] {
  return (report?.testResults ?? []).flatMap((result) => {
    if (isBroken(result)) return [{ file: result.name, test: 'it did not load, or a hook failed' }];
    const failed = result.assertionResults.filter(({ status }) => status === 'failed');
    return failed.map(({ fullName }) => ({ file: result.name, test: fullName }));
  });
}

function isBroken({ status, assertionResults }: VitestReport['testResults'][number]): boolean {
  return status === 'failed' && !assertionResults.some((assertion) => assertion.status === 'failed');
}

/** The sum of these tallies. */
export function sumOf(tallies: readonly Tally[]): Tally {
  return tallies.reduce(
    (sum, tally) => ({
      passed: sum.passed + tally.passed,
      failed: sum.failed + tally.failed,
      skipped: sum.skipped + tally.skipped,
    }),
    { passed: 0, failed: 0, skipped: 0 },
  );
}
