import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { readTypicalSeconds } from '../../../tools/test-run/file-times.ts';
import { FULL_RUN_FILES, FULL_RUN_PARTS } from '../../../tools/test-run/full-run-only.ts';
import { repeatUnderLoad } from '../../../tools/test-run/repeat-under-load.ts';
import { stagesOf } from '../../../tools/test-run/lanes.ts';
import { beginProvisions } from '../../../tools/test-run/provisions.ts';
import { OTHER_SUITES, QUICK_SUITES, requestOf, SUITES, type SuiteName } from '../../../tools/test-run/request.mjs';
import { select } from '../../../tools/test-run/selection.ts';
import { shardsOf } from '../../../tools/test-run/shards.ts';
import { testFilesOf } from '../../../tools/test-run/test-files.ts';
import { formatOmittedSuites } from '../../../tools/test-run/summary.ts';
import configuration from '../../../vitest.config.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const everyTestFile = globSync('**/*.{test,spec}.{ts,tsx,mts,js,mjs}', {
  cwd: ROOT,
  // That example has its own test runner, which test/cluster/typescript-project.test.ts starts.
  exclude: ['**/node_modules', 'dist', 'examples/image-pipeline'],
}).toSorted();

const planned = (chosen: readonly SuiteName[]): string[][][] =>
  stagesOf(chosen)
    .flat()
    .map((lane) => lane.map(({ suites }) => [...suites]));

const selected = (...words: string[]): string[] => select(requestOf(words)).files.map(({ path }) => path);
const commandsOfCi = [...read('.ci/run').matchAll(/^run (npm test.*?)(?: --)? "\$@"$/gm)].map(([, text = '']) => text);
const wordsOfCi = commandsOfCi.map((command) => command.split(' ').slice(3));

test("CI's two test commands together run every test suite exactly once", () => {
  expect(commandsOfCi[0]).toBe(/^(npm test.*?) +#/m.exec(read('README.md'))?.[1]);
  const parts = wordsOfCi.map((words) => select(requestOf(words)));
  expect(parts.flatMap(({ suites }) => planned(suites).flat(2)).toSorted()).toEqual(SUITES.toSorted());
});

test('every test file either runs once in CI or is listed as running only with `--full`', () => {
  const inCi = wordsOfCi.flatMap((words) => selected(...words));
  expect([...inCi, ...Object.keys(FULL_RUN_FILES)].toSorted()).toEqual(everyTestFile);
});

test('`--full` selects every test file, also in CI', () => {
  expect(selected('--all').toSorted()).toEqual(everyTestFile);
  expect(wordsOfCi.flatMap((words) => selected(...words, '--full')).toSorted()).toEqual(everyTestFile);
});

test('the list of test files that have extra cases for `--full` is complete', () => {
  const importers = globSync('test/**/*.ts', { cwd: ROOT }).filter((path) => /\/full-run\.ts';$/m.test(read(path)));
  expect(Object.keys(FULL_RUN_PARTS).toSorted()).toEqual(importers.toSorted());
});

test('`npm test -- PATH` selects that file, even if it normally runs only with `--full`, and rejects a wrong path', () => {
  const [path = ''] = Object.keys(FULL_RUN_FILES);
  expect(selected(`./${path}`)).toEqual([path]);
  expect(() => selected('missing.test.ts')).toThrow('missing.test.ts is not a file of this repository');
});

test('`npm test -- SOURCE_FILE` selects the tests that import the file', () => {
  const direct = selected('core/pools/scaling/decide-pool-size.ts');
  expect(direct).toContain('test/unit/scaling/pool-size.test.ts');
  expect(direct.filter((path) => !read(path).includes('/decide-pool-size.ts'))).toEqual([]);
  expect(select(requestOf(['python/arpeggio_launcher/step_ids.py'])).suites).toContain('static');
});

describe('the shards of the full run on GitHub', () => {
  const { jobs } = load(read('.github/workflows/ci.yml')) as {
    jobs: { full: { strategy: { matrix: { shard: number[] } } } };
  };
  const { shard: numbers } = jobs.full.strategy.matrix;

  test('together run each test file and the static checks once', () => {
    const parts = numbers.flatMap((number) =>
      wordsOfCi.map((words) => select(requestOf([...words, '--full', `--shard=${number}/${numbers.length}`]))),
    );
    expect(parts.flatMap(({ files }) => files.map(({ path }) => path)).toSorted()).toEqual(everyTestFile);
    expect(parts.filter(({ suites }) => suites.includes('static'))).toHaveLength(1);
    // `.ci/run` fails if one of its two commands runs no test.
    expect(parts.filter(({ files }) => files.length === 0)).toEqual([]);
  });

  test('differ by less than a minute in their usual time', () => {
    const times = shardsOf(testFilesOf(SUITES), numbers.length, readTypicalSeconds()).map(({ seconds }) => seconds);
    expect(Math.max(...times) - Math.min(...times)).toBeLessThan(60);
  });
});

test.each([
  { failingRound: 0, rounds: 3 },
  { failingRound: 2, rounds: 2 },
])(
  '`npm test -- --repeat=3` stops at the first failure: $rounds rounds run if round $failingRound fails',
  async ({ failingRound, rounds }) => {
    const run = (round: number) => Promise.resolve([{ passed: 1, failed: Number(round === failingRound), skipped: 0 }]);
    expect(await repeatUnderLoad(requestOf(['--repeat=3']).repeat ?? 0, run)).toHaveLength(rounds);
  },
);

test('Vitest has a project for every suite of test files', () => {
  const projects = configuration.test?.projects as { test: { name: string } }[];
  expect(['static', ...projects.map((project) => project.test.name)]).toEqual(SUITES);
});

test('`npm test` runs only the requested suites', () => {
  expect(planned(['integration'])).toEqual([[['integration']]]);
  expect(planned(['golden', 'scenarios', 'cluster'])).toEqual([[['golden', 'scenarios']], [['cluster']]]);
});

test.each<[words: string, suites: readonly string[]]>([
  ['--list', QUICK_SUITES],
  ['--rest', OTHER_SUITES],
  ['--all', SUITES],
  ['--changed', SUITES],
  ['--failed', SUITES],
  ['--changed=main --quick', QUICK_SUITES],
  ['cluster --quick', [...QUICK_SUITES, 'cluster']],
  ['integration unit unit', ['unit', 'integration']],
])('`npm test -- %s` selects the suites %j', (words, suites) => {
  expect(requestOf(words.split(' '))).toMatchObject({ suites, unknown: [] });
});

test('`npm test` rejects an unknown argument instead of ignoring it', () => {
  const words = ['--al', 'units', '--changed=', '--repeat=0', '--shard=3/2', '--shard=0/2', 'constructor'];
  expect(requestOf(['unit', ...words]).unknown).toEqual(words);
});

test('`npm test` says which suites it left out, and how to run them', () => {
  expect(formatOmittedSuites(QUICK_SUITES).join()).toContain(
    "left out: conformance, end-to-end, cli, simulation, servers, gpu, integration, cluster. 'npm test -- --rest'",
  );
  expect(formatOmittedSuites(SUITES.slice(2)).join()).toContain("'npm test -- static unit' runs them, and");
  expect(formatOmittedSuites(SUITES)).toEqual([]);
});

test('test suites wait only for the installation of their own prerequisites', async () => {
  const made: string[] = [];
  const provided = beginProvisions(requestOf(['--all']), async (name) => {
    if (name === 'Kubernetes') await new Promise(() => undefined);
    made.push(name);
  });
  await provided(QUICK_SUITES);
  expect(made).toContain('the newest Celery');
  const cluster = provided(['cluster']).then(() => 'ready');
  expect(await Promise.race([cluster, new Promise((resolve) => setImmediate(resolve, 'waits'))])).toBe('waits');
});

test('the table of usual test durations names only files that exist', () => {
  expect(readTypicalSeconds()).not.toEqual({});
  expect(Object.keys(readTypicalSeconds()).filter((path) => !everyTestFile.includes(path))).toEqual([]);
});
