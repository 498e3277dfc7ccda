// The name `arpeggio` is not ours at npm. In a project without the package, a plain `npx arpeggio` would download and
// run the package of whoever takes that name. `npx --no` refuses to download.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';

const downloads =
  /\b(?:npx|bunx|npm exec|(?:pnpm|yarn) dlx|npm (?:i|install))(?:\s+(?!--no\s)-[\w-]*)*\s+(?:kubectl-)?arpeggio(?![\w/-])/g;

test('no docs page recommends a command that could download a package named `arpeggio` from npm', () => {
  const pages = globSync(['*.md', '{docs,charts,cli,examples,python,sdk}/**/*.md'], { cwd: REPOSITORY });
  expect(pages).toContain('cli/README.md');
  const found = pages.flatMap((page) =>
    (readFileSync(join(REPOSITORY, page), 'utf8').match(downloads) ?? []).map((command) => `${page}: ${command}`),
  );
  expect(found).toEqual([]);
});

test.each([
  ['npx arpeggio run', true],
  ['npx -y arpeggio@latest', true],
  ['npm install -g arpeggio', true],
  ['npx --no -- arpeggio run', false],
])('the docs check recognizes commands that could download `arpeggio` from npm (%s: %s)', (command, expected) => {
  expect(command.match(downloads) !== null).toBe(expected);
});
