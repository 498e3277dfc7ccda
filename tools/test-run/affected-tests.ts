// Finds the test files that a set of changed files can affect, for `npm test -- --changed`. It follows imports and the
// paths that code names, and selects every test when it cannot tell who uses a file.
import { posix } from 'node:path';
import { pathsNamedIn } from './named-paths.ts';
import type { TestFile } from './test-files.ts';

/** The files of a repository, including those that a change has deleted. */
export interface Sources {
  readonly paths: readonly string[];
  /** Empty for a deleted file. */
  read(path: string): string;
}

/** Dependencies that a file's source does not name. */
const IMPLICIT_DEPENDENCIES: Readonly<Record<string, readonly string[]>> = {
  // It requests its cluster through a socket.
  'test/support/shared-clusters/borrow-cluster.ts': ['test/support/shared-clusters/lender.ts'],
  // They run the manual's commands in a copy of the repository.
  'test/integration/install/documented-installs.ts': ['README.md', 'docs', 'cli/README.md', 'python/README.md'],
  'test/integration/install/users-shell.ts': ['scripts', 'charts', 'crds', 'python', 'examples'],
  'test/integration/install/install-wheel.test.ts': ['cli'],
  'test/integration/install/install-images.test.ts': ['operator', 'data-api', 'worker-image', 'dashboard'],
  // It follows the links of the pages.
  'tools/site/site-pages.ts': ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'docs'],
  'tools/cluster/images.ts': ['operator/Dockerfile', 'worker-image/Dockerfile'],
};

/** The unit tests take only seconds, and some of them read every file. */
const ALWAYS_RUN = 'unit';
const CONFIGURATION = 'vitest.config.ts';
const isSource = (path: string): boolean => /\.(?:tsx?|mts|[cm]js)$/.test(path);

export interface AffectedTests {
  readonly tests: readonly TestFile[];
  /** Changed paths whose dependents cannot be determined. Any of them selects every test. */
  readonly unknown: readonly string[];
}

/** Builds the dependency graph, and returns a function from changed paths to the tests that they can affect. */
export function affectedTestsFinder(
  tests: readonly TestFile[],
  sources: Sources,
): (changed: readonly string[]) => AffectedTests {
  const dependentsOf = dependentsByPath(sources);
  const isUnknown = (path: string, users: ReadonlySet<string>): boolean => {
    if (path.endsWith('.md')) return false;
    if (!path.includes('/') || dependentsOf.get(path)?.includes(CONFIGURATION) === true) return true;
    const isUsed = tests.some((test) => test.suite !== ALWAYS_RUN && users.has(test.path));
    return !isUsed && !isSource(path) && !isOfUnitTests(path);
  };
  return (changed) => {
    const reaches = changed.map((path) => ({ path, users: transitiveDependents(path, dependentsOf) }));
    const unknown = reaches.filter(({ path, users }) => isUnknown(path, users)).map(({ path }) => path);
    const isAffected = ({ path, suite }: TestFile): boolean =>
      unknown.length > 0 || suite === ALWAYS_RUN || reaches.some(({ users }) => users.has(path));
    return { tests: tests.filter(isAffected), unknown };
  };
}

/**
 * The tests that name a file, or else those with the fewest files between them and it. Naming a folder above it does
 * not count, because the tests of packaging name every folder.
 */
export function nearestTestsOf(path: string, tests: readonly TestFile[], sources: Sources): TestFile[] {
  const dependentsOf = dependentsByPath(sources, () => []);
  const seen = new Set([path]);
  for (let users = new Set([path]); users.size > 0;) {
    const next = new Set(users.values().flatMap((used) => dependentsOf.get(used) ?? [])).difference(seen);
    const nearest = tests.filter((test) => next.has(test.path));
    if (nearest.length > 0) return nearest;
    for (const user of next) seen.add(user);
    users = next;
  }
  return [];
}

function isOfUnitTests(path: string): boolean {
  return /^(?:test\/unit|tools\/test-run|\.ci)\//.test(path);
}

/** For each file, the source files that name it or a folder above it. */
function dependentsByPath(sources: Sources, foldersOf = foldersAbove): ReadonlyMap<string, readonly string[]> {
  const below = Map.groupBy(
    sources.paths.flatMap((path) => [path, ...foldersOf(path)].map((named) => ({ named, path }))),
    ({ named }) => named,
  );
  const uses = sources.paths
    .filter((path) => isSource(path) || path.endsWith('.py'))
    .flatMap((user) => {
      const named = [...pathsNamedIn(user, sources.read(user)), ...(IMPLICIT_DEPENDENCIES[user] ?? [])];
      return named.flatMap((each) => below.get(each) ?? []).map(({ path }) => ({ path, user }));
    });
  const byPath = Map.groupBy(uses, ({ path }) => path);
  return new Map([...byPath].map(([path, all]) => [path, all.map(({ user }) => user)]));
}

function foldersAbove(path: string): string[] {
  const folder = posix.dirname(path);
  return folder === '.' ? [] : [folder, ...foldersAbove(folder)];
}

/**
 * The path itself and everything that depends on it, transitively. The search stops at test files, because only Vitest
 * runs them, whichever file names them.
 */
function transitiveDependents(path: string, dependentsOf: ReadonlyMap<string, readonly string[]>): ReadonlySet<string> {
  const found = new Set([path]);
  for (const each of found) {
    if (!each.endsWith('.test.ts')) for (const user of dependentsOf.get(each) ?? []) found.add(user);
  }
  return found;
}
