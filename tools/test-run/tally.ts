// Reads Vitest's JSON report for `npm test`: counts the passed, failed and skipped tests, and lists the failures,
// including files that did not load or did not run.

/** The counts of a test run. `failed` is never 0 when something went wrong, even outside a test. */
export type Tally = { readonly passed: number; readonly failed: number; readonly skipped: number };

export type Failure = { readonly file: string; readonly test: string };

/** A test that the machine could not run. */
export type SkippedTest = Failure & { readonly reason: string };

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
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly meta?: { readonly skipReason?: string };
    }[];
  }[];
};

/**
 * Counts the tests of these files from vitest's report and exit code. A file that fails without a failed test counts as
 * one failure: it did not load, or a hook threw. So does one that did not run, and a run that fails for any other reason.
 */
export function tallyOf(report: VitestReport | undefined, exitCode: number, files: readonly string[]): Tally {
  if (report === undefined) return { passed: 0, failed: 1, skipped: 0 };
  const failed = report.numFailedTests + report.testResults.filter(isBroken).length + notRun(report, files).length;
  return {
    passed: report.numPassedTests,
    failed: failed === 0 && exitCode !== 0 ? 1 : failed,
    skipped: report.numPendingTests + report.numTodoTests,
  };
}

/** Each failed test, and each file that failed without one. If the run failed and no file did, any may be the cause. */
export function failuresOf(report: VitestReport | undefined, exitCode: number, files: readonly string[]): Failure[] {
  const failures = (report?.testResults ?? []).flatMap((result) => {
    if (isBroken(result)) return [{ file: result.name, test: 'it did not load, or a hook failed' }];
    const failed = result.assertionResults.filter(({ status }) => status === 'failed');
    return failed.map(({ fullName }) => ({ file: result.name, test: fullName }));
  });
  failures.push(...notRun(report, files).map((file) => ({ file, test: 'it did not run' })));
  if (failures.length > 0 || exitCode === 0) return failures;
  return files.map((file) => ({ file, test: 'Vitest failed outside of the tests, as it says above' }));
}

/**
 * The tests that gave a reason for being skipped. The other skipped tests do not apply, for example to one kind of
 * broker.
 */
export function skippedTestsOf(report: VitestReport | undefined): SkippedTest[] {
  return (report?.testResults ?? []).flatMap(({ name, assertionResults }) =>
    assertionResults.flatMap(({ fullName, meta }) =>
      meta?.skipReason === undefined ? [] : [{ file: name, test: fullName, reason: meta.skipReason }],
    ),
  );
}

function notRun(report: VitestReport | undefined, files: readonly string[]): readonly string[] {
  return files.filter((file) => report?.testResults.some(({ name }) => name === file) !== true);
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
