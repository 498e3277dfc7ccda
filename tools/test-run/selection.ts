// Decides which suites and test files `npm test` runs, from the requested suites and paths and the options
// `--changed`, `--failed`, `--full` and `--shard`.
import { relative, resolve } from 'node:path';
import { ROOT } from '../../scripts/command.ts';
import { changesIn } from './changes.ts';
import { readTypicalSeconds } from './file-times.ts';
import { FULL_RUN_FILES } from './full-run-only.ts';
import { readLastRuns } from './last-runs.ts';
import { affectedTestsFinder, nearestTestsOf } from './affected-tests.ts';
import { SUITES, type Request, type SuiteName } from './request.mjs';
import { shardsOf } from './shards.ts';
import { testFilesOf, type TestFile } from './test-files.ts';

export interface Selection {
  /** The suites that have anything to run. */
  readonly suites: readonly SuiteName[];
  readonly files: readonly TestFile[];
  /** Sentences that explain the selection to the user. */
  readonly reasons: readonly string[];
}

type Filter = { readonly hasStatic: boolean; readonly files: readonly TestFile[]; readonly reason?: string };

/** Paths, `--changed` and `--failed` each select from all files, and the selection is their union. */
export function select({ suites, paths, changed, failed, selectsFiles, isFull, shard }: Request): Selection {
  const all = testFilesOf(SUITES).filter(({ path }) => isFull || selectsFiles || !(path in FULL_RUN_FILES));
  // All suites are divided, so that `--quick` and `--rest` together run the same shard as `--all`.
  const inShard = new Set(
    shard === undefined ? all : shardsOf(all, shard.count, readTypicalSeconds())[shard.index - 1]?.files,
  );
  const filters = [
    ...paths.map((path) => pathFilter(relative(ROOT, resolve(ROOT, path)), all)),
    ...(changed === undefined ? [] : [changedFilter(changed.since, all)]),
    ...(failed ? [failedFilter(all)] : []),
  ];
  const isIn = (has: (filter: Filter) => boolean): boolean => filters.length === 0 || filters.some(has);
  const files = all.filter(
    (file) => suites.includes(file.suite) && inShard.has(file) && isIn((filter) => filter.files.includes(file)),
  );
  const hasWork = (name: SuiteName): boolean =>
    name === 'static'
      ? (shard?.index ?? 1) === 1 && isIn(({ hasStatic }) => hasStatic)
      : files.some(({ suite }) => suite === name);
  return { suites: suites.filter(hasWork), files, reasons: filters.flatMap(({ reason }) => reason ?? []) };
}

function pathFilter(path: string, all: readonly TestFile[]): Filter {
  const files = all.filter((file) => file.path === path);
  if (files.length > 0) return { hasStatic: false, files };
  const { sources } = changesIn(ROOT, 'HEAD');
  if (!sources.paths.includes(path))
    throw new Error(`${path} is not a file of this repository; 'npm test -- --all --list' prints the test files`);
  const tests = nearestTestsOf(path, all, sources);
  // The unit tests of Python are one of the static checks.
  const hasStatic = path.startsWith('python/');
  if (tests.length === 0 && !hasStatic)
    throw new Error(`no test uses ${path}; 'npm test -- --changed' runs what a change can reach`);
  return {
    hasStatic,
    files: tests,
    reason: `${tests.length} test files are nearest to ${path}; --changed also runs the others that it can reach`,
  };
}

function changedFilter(base: string | undefined, all: readonly TestFile[]): Filter {
  const { since, paths, sources } = changesIn(ROOT, base);
  if (paths.length === 0)
    return { hasStatic: false, files: [], reason: `nothing has changed since ${since}; try --changed=HEAD~1` };
  const { tests, unknown } = affectedTestsFinder(all, sources)(paths);
  const why = unknown.length === 0 ? '' : `, since any test may depend on ${unknown.slice(0, 3).join(', ')}`;
  const changes = paths.length === 1 ? `the change of ${paths.join('')}` : `the ${paths.length} changed files`;
  const reason = `${changes} since ${since} can reach ${tests.length} of ${all.length} test files${why}`;
  return { hasStatic: true, files: tests, reason };
}

function failedFilter(all: readonly TestFile[]): Filter {
  const paths = readLastRuns().flatMap(({ path, isRed }) => (isRed ? [path] : []));
  const hasStatic = paths.includes('static');
  const files = all.filter(({ path }) => paths.includes(path));
  const what = [...(hasStatic ? ['the static checks'] : []), ...files.map(({ path }) => path)];
  return { hasStatic, files, reason: `red when last run in this clone: ${what.join(', ') || 'nothing'}` };
}
