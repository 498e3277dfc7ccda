import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { changesIn } from '../../../tools/test-run/changes.ts';
import { recordLastRuns, readLastRuns } from '../../../tools/test-run/last-runs.ts';
import { affectedTestsFinder, nearestTestsOf } from '../../../tools/test-run/affected-tests.ts';
import { SUITES } from '../../../tools/test-run/request.mjs';
import { testFilesOf } from '../../../tools/test-run/test-files.ts';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-changed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('the tests of a source file that no test imports are those of its nearest user, not those that name its folder', () => {
  const texts: Record<string, string> = {
    'core/a.ts': '',
    'core/b.ts': "import './a.ts';",
    'core/c.ts': "import './b.ts';",
    'test/b.test.ts': "import '#core/b.ts';",
    'test/c.test.ts': "import '#core/c.ts';",
    'test/folder.test.ts': "join(ROOT, 'core');",
  };
  const paths = Object.keys(texts);
  const tests = paths.filter((path) => path.startsWith('test/')).map((path) => ({ path, suite: 'unit' as const }));
  expect(nearestTestsOf('core/a.ts', tests, { paths, read: (path) => texts[path] ?? '' })).toEqual([tests[0]]);
});

describe('when only the tests affected by a change are run, a changed file selects a test', () => {
  const suite = 'integration';

  test.each([
    ['that imports it', "import { a } from '#core/a.ts';", 'core/a.ts', true],
    ['through another file', "import { b } from '#worker/b.ts';", 'core/a.ts', true],
    ['that loads it later', "await import('../../core/a.ts');", 'core/a.ts', true],
    ['that starts it', "spawn('node', ['worker-image/b.ts']);", 'core/a.ts', true],
    ['that names its folder', "join(REPOSITORY, 'charts', 'x');", 'charts/x/values.yaml', true],
    ['that reads it', "new URL('../../docs/page.md', import.meta.url);", 'docs/page.md', true],
    ['that reads some file of its folder', 'read(`docs/${name}.md`);', 'docs/page.md', true],
    ['unless the test imports only its types', "import type {\n  A,\n} from '#core/a.ts';", 'core/a.ts', false],
    ['unless the test only mentions it in a comment', "// See 'core/a.ts'.", 'core/a.ts', false],
    ['unless it is a page and the test reads no pages', '', 'docs/page.md', false],
    ['if its users cannot be determined', '', 'charts/x/values.yaml', true],
    ['if it sets up all tests', '', 'test/support/setup.ts', true],
    ["if it lists the project's packages", '', 'package-lock.json', true],
  ])('only if the test may depend on that file (a test %s)', (_why, source, changed, isReached) => {
    const texts: Record<string, string> = {
      'test/integration/it.test.ts': source,
      'worker-image/b.ts': "export { a as b } from '#core/a.ts';",
      'vitest.config.ts': "setupFiles: ['test/support/setup.ts']",
    };
    const sources = { paths: [...Object.keys(texts), changed], read: (path: string) => texts[path] ?? '' };
    const { tests } = affectedTestsFinder([{ path: 'test/integration/it.test.ts', suite }], sources)([changed]);
    expect(tests.length === 1).toBe(isReached);
  });
});

describe('when only the tests affected by a change are run in this repository', () => {
  const all = globSync('**/*', { cwd: ROOT, exclude: ['**/node_modules', 'dist'] });
  const paths = all.filter((path) => statSync(join(ROOT, path)).isFile());
  const reach = affectedTestsFinder(testFilesOf(SUITES), {
    paths,
    read: (path) => readFileSync(join(ROOT, path), 'utf8'),
  });

  test.each([
    [
      'python/arpeggio_launcher/celery_replacements.py',
      'integration/celery-pools/celery-launcher',
      'conformance/run-store/run-store',
    ],
    [
      'python/arpeggio_celery/__init__.py',
      'integration/sent-canvases/celery-package',
      'conformance/run-store/run-store',
    ],
    ['worker-image/tasks/task-thread.ts', 'end-to-end/both-runtimes', 'conformance/run-store/run-store'],
    ['charts/arpeggio/values.yaml', 'integration/workflows/workflow', 'end-to-end/both-runtimes'],
    ['operator/main.ts', 'cluster/real-pods', 'integration/celery-pools/celery-launcher'],
    ['cli/kubectl/main.ts', 'integration/cli/kubectl-plugin', 'integration/workflows/workflow'],
    ['dashboard/page/main.tsx', 'integration/dashboard-page/run-actions', 'integration/workflows/workflow'],
    [
      'docs/operate/connections.md',
      'integration/celery-compatibility/celery-client-settings',
      'integration/workflows/workflow',
    ],
    [
      'test/support/shared-clusters/etcd-snapshot.ts',
      'integration/workflows/workflow',
      'conformance/run-store/run-store',
    ],
    [
      'test/integration/celery/greeted.py',
      'integration/celery-pools/celery-launcher',
      'conformance/run-store/run-store',
    ],
    ['tools/cluster/controlplane/main.go', 'servers/kube-real', 'conformance/run-store/run-store'],
  ])('a change to %s selects %s and not %s', (changed, reached, other) => {
    const { tests, unknown } = reach([changed]);
    const has = (name: string): boolean => tests.some(({ path }) => path === `test/${name}.test.ts`);
    expect(paths).toEqual(expect.arrayContaining([changed, `test/${other}.test.ts`]));
    expect([unknown, has(reached), has(other)]).toEqual([[], true, false]);
  });
});

test("the changed files that select tests include a branch's commits, uncommitted edits, and new and deleted files", () => {
  const clone = newFolder();
  const git = (...args: string[]) =>
    execFileSync(
      'git',
      ['-c', 'user.name=t', '-c', 'user.email=t@example.org', '-c', 'commit.gpgsign=false', ...args],
      {
        cwd: clone,
        stdio: 'pipe',
      },
    );
  const commit = (...names: string[]): void => {
    for (const name of names) writeFileSync(join(clone, name), name);
    git('add', '.');
    git('commit', '-m', 'add');
  };
  git('init', '--initial-branch=main');
  commit('same', 'edited', 'deleted');
  git('branch', 'work');
  commit('later on main');
  git('checkout', 'work');
  commit('committed');
  // As after a push.
  git('branch', 'pushed');
  git('branch', '--set-upstream-to=pushed');
  for (const name of ['edited', 'nëw']) writeFileSync(join(clone, name), 'new');
  rmSync(join(clone, 'deleted'));
  expect(changesIn(clone, undefined)).toMatchObject({
    since: 'main',
    paths: ['committed', 'deleted', 'edited', 'nëw'],
  });
  expect(changesIn(clone, 'HEAD').paths).toEqual(['deleted', 'edited', 'nëw']);
  expect(() => changesIn(clone, 'mian')).toThrow('git finds no commit that mian shares');
});

test('the test runner remembers a test file as failed, for `--failed`, until that file has passed', () => {
  const file = join(newFolder(), 'cache', 'runs.json');
  recordLastRuns(
    ['a', 'b'].map((path) => ({ path, isRed: true })),
    file,
  );
  recordLastRuns(
    ['b', 'c'].map((path) => ({ path, isRed: false })),
    file,
  );
  expect(readLastRuns(file).filter(({ isRed }) => isRed)).toEqual([{ path: 'a', isRed: true }]);
});
