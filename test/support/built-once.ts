import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withLock } from '../../tools/cluster/lock.ts';

/** The variable that holds the folder with what has been built in this run of Vitest. */
const BUILDS = 'ARPEGGIO_TEST_BUILDS';

/** Vitest calls this before all test files, and what it returns after them. */
export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-builds-'));
  process.env[BUILDS] = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}

/** The folder that `build` has filled for the first test file that asked for this name. No test may change it. */
export async function builtOnce(name: string, build: (folder: string) => Promise<unknown>): Promise<string> {
  // A program that uses the labs of the tests, such as test/released/record.ts, runs without Vitest.
  if (process.env[BUILDS] === undefined) process.once('exit', setup());
  const folder = join(process.env[BUILDS] ?? '', name);
  const whole = `${folder}.whole`;
  if (existsSync(whole)) return folder;
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(whole)) return;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    await build(folder);
    writeFileSync(whole, '');
  });
  return folder;
}
