// Defines which test files belong to each suite, for `vitest.config.ts` and `npm test`.
import { globSync } from 'node:fs';
import { ROOT } from '../../scripts/command.ts';
import type { SuiteName } from './request.mjs';

/** A file's path from the root of the repository, and its suite. */
export type TestFile = { readonly path: string; readonly suite: SuiteName };

/** The glob patterns of a suite's files. */
export function patternsOf(suite: SuiteName): string[] {
  if (suite === 'cli') return ['test/scenarios/cli/*.test.ts'];
  if (suite === 'scenarios') return ['test/scenarios/*.test.ts'];
  const extra = suite === 'unit' ? ['test/architecture.test.ts', 'examples/*/*.test.ts'] : [];
  return [`test/${suite}/**/*.test.ts`, ...extra];
}

/** Lists the files of these suites. The suite `static` has none, because its checks are not test files. */
export function testFilesOf(suites: readonly SuiteName[]): TestFile[] {
  return suites.flatMap((suite) =>
    globSync(patternsOf(suite), { cwd: ROOT, exclude: ['**/node_modules'] })
      .toSorted()
      .map((path) => ({ path, suite })),
  );
}
