// Spreading an object literal into another only packs lines, and hides excess properties from the type checker. The
// linter's rule for it also rejects the spreads that group the arguments of a command, so this test checks it instead.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../scripts/command.ts';

test('the source code never applies the spread operator directly to an object literal', () => {
  const folders = '{core,io,operator,data-api,worker-image,cli,sdk,dashboard,scripts,tools,test}';
  const paths = globSync(`${folders}/**/*.{ts,tsx}`, { cwd: ROOT, exclude: ['**/node_modules'] });
  expect(paths.length).toBeGreaterThan(1_000);
  expect(paths.filter((path) => /(?<!{)\.{3}{/.test(readFileSync(join(ROOT, path), 'utf8')))).toEqual([]);
});
