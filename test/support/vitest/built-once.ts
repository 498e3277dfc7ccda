// Shares build output, such as a bundled program, among the test files of one Vitest run. The first file that needs a
// build makes it under a lock, and the others reuse it.
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withLock } from '../../../tools/cluster/lock.ts';

/** The environment variable that names the folder with the builds of this Vitest run. */
const BUILDS_FOLDER_VARIABLE = 'ARPEGGIO_TEST_BUILDS';

/** Vitest's global setup: creates the folder before all test files, and returns the teardown that removes it. */
export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-builds-'));
  process.env[BUILDS_FOLDER_VARIABLE] = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}

/**
 * Returns the folder of the build with this name, and calls `build` to fill it on first use. Tests must not modify it.
 */
export async function builtOnce(name: string, build: (folder: string) => Promise<unknown>): Promise<string> {
  // Scripts that use the test fixtures, such as test/released/record.ts, run without Vitest and its global setup.
  if (process.env[BUILDS_FOLDER_VARIABLE] === undefined) process.once('exit', setup());
  const folder = join(process.env[BUILDS_FOLDER_VARIABLE] ?? '', name);
  const completeMarker = `${folder}.whole`;
  if (existsSync(completeMarker)) return folder;
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(completeMarker)) return;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    await build(folder);
    writeFileSync(completeMarker, '');
  });
  return folder;
}
