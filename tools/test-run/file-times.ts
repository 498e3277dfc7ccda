import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** What a test file took. Its processor time includes the programs that it started, and no server that files share. */
export type FileTime = { readonly path: string; readonly seconds: number; readonly processorSeconds: number };

/** The variable that names the file to which `test/support/note-time.ts` adds a line of JSON for each test file. */
export const TIMES_FILE = 'ARPEGGIO_TEST_TIMES';

const USUAL = join(import.meta.dirname, 'usual-times.json');
/** Shorter files fill the gaps between the others, in any order. */
const WORTH_KEEPING_SECONDS = 10;

/** How many seconds the long test files take, by path. It is committed, because a new clone has no times of its own. */
export function usualSeconds(): Readonly<Record<string, number>> {
  return JSON.parse(readFileSync(USUAL, 'utf8')) as Record<string, number>;
}

/** Replaces the usual times of these files, and forgets those of files that are not among `existing`. */
export function keepAsUsual(times: readonly FileTime[], existing: readonly string[]): void {
  const all = { ...usualSeconds(), ...Object.fromEntries(times.map(({ path, seconds }) => [path, seconds])) };
  const kept = existing.toSorted().filter((path) => (all[path] ?? 0) >= WORTH_KEEPING_SECONDS);
  const entries = kept.map((path) => [path, Math.round(all[path] ?? 0)]);
  writeFileSync(USUAL, `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`);
}

/** A table of the files that took most processor time. */
export function dearestFiles(times: readonly FileTime[], most: number): string[] {
  const row = (...[processor, whole, path]: readonly [string, string, string]): string =>
    `  ${processor.padStart(9)} ${whole.padStart(9)}   ${path}`;
  const dearest = times.toSorted((one, other) => other.processorSeconds - one.processorSeconds).slice(0, most);
  return [
    row('processor', 'elapsed', 'the dearest files'),
    ...dearest.map((each) => row(`${each.processorSeconds.toFixed(0)} s`, `${each.seconds.toFixed(0)} s`, each.path)),
  ];
}
