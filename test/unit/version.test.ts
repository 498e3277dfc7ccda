import { execFile } from 'node:child_process';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { version } from '#io/process/version.ts';
import { releases } from '../released/releases.ts';

/** package.json has the version. Files that cannot import it must repeat it exactly. */

const root = join(import.meta.dirname, '..', '..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

test('the package version is later than that of every recorded release', () => {
  const folders = readdirSync(join(root, 'test/released'), { withFileTypes: true }).filter((each) =>
    each.isDirectory(),
  );
  expect(releases.map(({ commit }) => commit)).toEqual(expect.arrayContaining(folders.map(({ name }) => name)));
  expect(releases.filter((release) => release.version.localeCompare(version, 'en', { numeric: true }) >= 0)).toEqual(
    [],
  );
});

test('the list of releases names exactly the recordings that exist', () => {
  const folderOf = (format: number) => ['', 'features'][format - 1] ?? `format-${format}`;
  const listed = releases.flatMap(({ commit, format, earlierFormats }) =>
    [format, ...earlierFormats].map((each) => join(commit, folderOf(each), 'redis.jsonl')),
  );
  expect(globSync('**/redis.jsonl', { cwd: join(root, 'test/released') }).toSorted()).toEqual(listed.toSorted());
});

test('the lock file, the chart and the Python package have the current version', () => {
  expect(JSON.parse(read('package-lock.json'))).toMatchObject({ version, packages: { '': { version } } });
  expect(load(read('charts/arpeggio/Chart.yaml'))).toMatchObject({ version, appVersion: version });
  expect(read('python/pyproject.toml')).toContain(`\nversion = "${version}"\n`);
});

test.each(['operator', 'worker-image'])('the container image of %s has the package version as a label', (folder) => {
  expect(read(`${folder}/Dockerfile`)).toContain(`\nLABEL org.opencontainers.image.version="${version}"\n`);
});

test('every image tag and package file that a user copies from docs and examples has the current version', () => {
  const patterns = ['README.md', 'docs/**/*.md', 'examples/**/*.{md,yaml}', '{examples,test/cluster}/**/Dockerfile'];
  const files = globSync([...patterns, '{operator,worker-image}/Dockerfile'], { cwd: root });
  const named = /(?:arpeggio(?:-dev)?\/[a-z-]+:|\barpeggio-)(\d+\.\d+\.\d+)/g;
  const found = files.flatMap((file) => [...read(file).matchAll(named)].map(([, number]) => ({ file, number })));
  expect(found.length).toBeGreaterThan(10);
  expect(found.filter(({ number }) => number !== version)).toEqual([]);
});

test.each(['operator/main.ts', 'data-api/main.ts', 'dashboard/server/main.ts', 'worker-image/main.ts'])(
  '%s prints its version for `--version` without needing any configuration',
  { timeout: 60_000 },
  async (program) => {
    // Node's own cache, if the test run has one. Compiling the sources anew takes seconds.
    const env = { NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'] };
    const { stdout } = await promisify(execFile)(process.execPath, [join(root, program), '--version'], { env });
    expect(stdout).toBe(`${version}\n`);
  },
);
