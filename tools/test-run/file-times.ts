// The durations of test files. `npm test` prints the most expensive ones, and uses the durations committed in
// `usual-times.json` to start long files first.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The elapsed and CPU time of a test file. Its CPU time includes the programs that it started, but not the servers that
 * files share.
 */
export type FileTime = { readonly path: string; readonly seconds: number; readonly processorSeconds: number };

/**
 * The environment variable that names the file to which `test/support/vitest/record-file-time.ts` appends a line of JSON for each
 * test file.
 */
export const TIMES_FILE = 'ARPEGGIO_TEST_TIMES';

const TYPICAL_TIMES_PATH = join(import.meta.dirname, 'usual-times.json');
/** Shorter files fill the gaps between the others, in any order. */
const MIN_RECORDED_SECONDS = 10;

/**
 * The typical seconds of the long test files, by path. They are committed, because a fresh clone has no measurements.
 */
export function readTypicalSeconds(): Readonly<Record<string, number>> {
  return JSON.parse(readFileSync(TYPICAL_TIMES_PATH, 'utf8')) as Record<string, number>;
}

/** Updates the committed durations of these files, and removes those of files that are not in `existing`. */
export function saveTypicalSeconds(times: readonly FileTime[], existing: readonly string[]): void {
  const all = { ...readTypicalSeconds(), ...Object.fromEntries(times.map(({ path, seconds }) => [path, seconds])) };
  const recorded = existing.toSorted().filter((path) => (all[path] ?? 0) >= MIN_RECORDED_SECONDS);
  const entries = recorded.map((path) => [path, Math.round(all[path] ?? 0)]);
  writeFileSync(TYPICAL_TIMES_PATH, `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`);
}

/** A table of the files that used the most CPU time. */
export function formatCostliestFiles(times: readonly FileTime[], maxFiles: number): string[] {
  const row = (...[processor, whole, path]: readonly [string, string, string]): string =>
    `  ${processor.padStart(9)} ${whole.padStart(9)}   ${path}`;
  const costliest = times.toSorted((one, other) => other.processorSeconds - one.processorSeconds).slice(0, maxFiles);
  return [
    row('processor', 'elapsed', 'the dearest files'),
    ...costliest.map((each) => row(`${each.processorSeconds.toFixed(0)} s`, `${each.seconds.toFixed(0)} s`, each.path)),
  ];
}
