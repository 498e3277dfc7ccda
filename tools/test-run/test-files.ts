import { globSync } from 'node:fs';
import { ROOT } from '../../scripts/command.ts';
import type { SuiteName } from './request.mjs';

/** A file's path from the root of the repository, and its suite. */
export type TestFile = { readonly path: string; readonly suite: SuiteName };

/** Where Vitest finds the files of a suite. */
export function patternsOf(suite: SuiteName): string[] {
  const beside = suite === 'unit' ? ['test/architecture.test.ts', 'examples/**/*.test.ts'] : [];
  return [`test/${suite}/**/*.test.ts`, ...beside];
}

/** The static checks are no test files, so that suite has none. */
export function testFilesOf(suites: readonly SuiteName[]): TestFile[] {
  return suites.flatMap((suite) =>
    globSync(patternsOf(suite), { cwd: ROOT, exclude: ['**/node_modules'] })
      .toSorted()
      .map((path) => ({ path, suite })),
  );
}
