// Remembers how each test file ended when it last ran in this clone, for `npm test -- --failed`.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../../scripts/command.ts';
import type { FileTime } from './file-times.ts';

/**
 * The last outcome of a test file, or of the suite `static`. `isRed` means that it failed. A file that did not load has
 * no time.
 */
export type LastRun = Partial<FileTime> & { readonly path: string; readonly isRed: boolean };

/** Not under node_modules, which `npm ci` empties. */
export const LAST_RUNS = '.cache/last-test-runs.json';

export function readLastRuns(file = join(ROOT, LAST_RUNS)): readonly LastRun[] {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as LastRun[]) : [];
}

/** Entries of files that did not run are preserved, so a failure is remembered until the file passes. */
export function recordLastRuns(runs: readonly LastRun[], file = join(ROOT, LAST_RUNS)): void {
  const byPath = new Map([...readLastRuns(file), ...runs].map((run) => [run.path, run]));
  mkdirSync(dirname(file), { recursive: true });
  // Write and rename, so that a run that is killed here leaves no partial file.
  writeFileSync(
    `${file}.${process.pid}`,
    `[\n${[...byPath.values()].map((run) => JSON.stringify(run)).join(',\n')}\n]\n`,
  );
  renameSync(`${file}.${process.pid}`, file);
}
