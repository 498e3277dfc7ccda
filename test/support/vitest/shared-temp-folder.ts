// A temporary folder that all test files of one Vitest run share, and that is removed after the last of them.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The environment variable that names the folder. The Python files in `test/support/python-start` read it too. */
const FOLDER_VARIABLE = 'ARPEGGIO_TEST_BUILDS';

/** Vitest's global setup: creates the folder before all test files, and returns the teardown that removes it. */
export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-builds-'));
  process.env[FOLDER_VARIABLE] = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}

export function sharedTempFolder(): string {
  // Scripts that use the test fixtures, such as test/released/record.ts, run without Vitest and its global setup.
  if (process.env[FOLDER_VARIABLE] === undefined) process.once('exit', setup());
  return process.env[FOLDER_VARIABLE] ?? '';
}
