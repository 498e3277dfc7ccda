import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { readTypicalSeconds } from '../../../tools/test-run/file-times.ts';
import { stagesOf } from '../../../tools/test-run/lanes.ts';
import { beginProvisions } from '../../../tools/test-run/provisions.ts';
import { OTHER_SUITES, QUICK_SUITES, requestOf, SUITES, type SuiteName } from '../../../tools/test-run/request.mjs';
import { select } from '../../../tools/test-run/selection.ts';
import { formatOmittedSuites } from '../../../tools/test-run/summary.ts';
import configuration from '../../../vitest.config.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const everyTestFile = globSync('**/*.{test,spec}.{ts,tsx,mts,js,mjs}', {
  cwd: ROOT,
  exclude: ['**/node_modules', 'dist'],
}).toSorted();

const planned = (chosen: readonly SuiteName[]): string[][][] =>
  stagesOf(chosen)
    .flat()
    .map((lane) => lane.map(({ suites }) => [...suites]));

test("CI runs README's command and one more, and the two together run every suite and every test file once", () => {
  const commands = [...read('.ci/run').matchAll(/^run (npm test.*)$/gm)].map(([, command = '']) => command);
  expect(commands[0]).toBe(/^(npm test.*?) +#/m.exec(read('README.md'))?.[1]);
  const parts = commands.map((command) => select(requestOf(command.split(' ').slice(3))));
  expect(parts.flatMap(({ suites }) => planned(suites).flat(2)).toSorted()).toEqual(SUITES.toSorted());
  expect(parts.flatMap(({ files }) => files.map(({ path }) => path)).toSorted()).toEqual(everyTestFile);
});

test('Vitest has a project for every suite of test files', () => {
  const projects = configuration.test?.projects as { test: { name: string } }[];
  expect(['static', ...projects.map((project) => project.test.name)]).toEqual(SUITES);
});

test('only what was asked for runs', () => {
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
])('npm test -- %s looks at the suites %j', (words, suites) => {
  expect(requestOf(words.split(' '))).toMatchObject({ suites, unknown: [] });
});

test('a word that means nothing is not passed over', () => {
  const words = ['--al', 'units', '--changed=', 'constructor'];
  expect(requestOf(['unit', ...words]).unknown).toEqual(words);
});

test('a run says which suites it left out, and how to run them', () => {
  expect(formatOmittedSuites(QUICK_SUITES).join()).toContain(
    "left out: servers, integration, cluster. 'npm test -- --rest'",
  );
  expect(formatOmittedSuites(SUITES.slice(2)).join()).toContain("'npm test -- static unit' runs them, and");
  expect(formatOmittedSuites(SUITES)).toEqual([]);
});

test('a batch waits only for what it needs itself', async () => {
  const made: string[] = [];
  const provided = beginProvisions(SUITES, async (name) => {
    if (name === 'Kubernetes') await new Promise(() => undefined);
    made.push(name);
  });
  await provided(QUICK_SUITES);
  expect(made).toContain('the newest Celery');
  const cluster = provided(['cluster']).then(() => 'ready');
  expect(await Promise.race([cluster, new Promise((resolve) => setImmediate(resolve, 'waits'))])).toBe('waits');
});

test('the usual times name files that exist', () => {
  expect(readTypicalSeconds()).not.toEqual({});
  expect(Object.keys(readTypicalSeconds()).filter((path) => !everyTestFile.includes(path))).toEqual([]);
});
