import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../../scripts/command.ts';
import type { FileTime } from './file-times.ts';

/** How a test file, or the suite `static`, ended when it last ran. A file that did not load has no time. */
export type LastRun = Partial<FileTime> & { readonly path: string; readonly isRed: boolean };

/** It is not below node_modules, which `npm ci` empties. */
export const LAST_RUNS = '.cache/last-test-runs.json';

export function readLastRuns(file = join(ROOT, LAST_RUNS)): readonly LastRun[] {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as LastRun[]) : [];
}

/** What did not run stays as it was, so a red file is remembered until it has passed. */
export function noteLastRuns(runs: readonly LastRun[], file = join(ROOT, LAST_RUNS)): void {
  const byPath = new Map([...readLastRuns(file), ...runs].map((run) => [run.path, run]));
  mkdirSync(dirname(file), { recursive: true });
  // A run that is killed here must not leave half a file.
  writeFileSync(
    `${file}.${process.pid}`,
    `[\n${[...byPath.values()].map((run) => JSON.stringify(run)).join(',\n')}\n]\n`,
  );
  renameSync(`${file}.${process.pid}`, file);
}
