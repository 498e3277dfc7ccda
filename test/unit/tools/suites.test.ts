import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { stagesOf, SUITES, type SuiteName } from '../../../tools/test-run/suites.ts';

const planned = (chosen: readonly SuiteName[]): string[][][] =>
  stagesOf(chosen)
    .flat()
    .map((lane) => lane.map(({ suites }) => [...suites]));

test('every suite runs exactly once', () => {
  expect(planned(SUITES).flat(2).toSorted()).toEqual(SUITES.toSorted());
});

test('only what was asked for runs', () => {
  expect(planned(['integration'])).toEqual([[['integration']]]);
  expect(planned(['unit', 'golden', 'cluster'])).toEqual([[['unit', 'golden']], [['cluster']]]);
});

test('every test file is in the folder of a suite', () => {
  const files = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' });
  const inNone = files.filter(
    (path) => path.endsWith('.test.ts') && !SUITES.some((name) => path.startsWith(`${name}/`)),
  );
  // The unit suite names this one.
  expect(inNone).toEqual(['architecture.test.ts']);
});
