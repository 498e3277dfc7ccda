// Skips the tests of `npm test` whose Celery release needs a Python version that the machine lacks. The summary of the
// test run lists them.
import type { TestContext } from 'vitest';
import { requiredPythonOf, type CeleryRelease } from '../celery/celery.ts';
import { canProvidePython } from './interpreters.ts';

/** With `ARPEGGIO_TEST_OLDER_PYTHON=required`, which `.ci/run` sets, the test fails instead. */
export function skipWithoutPythonFor(release: CeleryRelease, context: TestContext): void {
  const version = requiredPythonOf(release);
  if (version === undefined || canProvidePython(version)) return;
  const reason = `Celery ${release} needs Python ${version} as python3, or micromamba on the PATH to install it`;
  if (process.env['ARPEGGIO_TEST_OLDER_PYTHON'] === 'required') throw new Error(reason);
  // Vitest's JSON report includes `meta`, but not the reason for a skip. `tools/test-run/tally.ts` reads it from there.
  Object.assign(context.task.meta, { skipReason: reason });
  context.skip(reason);
}
