import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';

const CODE_BLOCK = /^ *(`{3,})[^\n]*\n[\s\S]*?^ *\1 *$/gm;

test('the hand-written user pages and the page of internal limits have at most 60,000 words outside code blocks', () => {
  const pages = ['docs/!(contribute|design)/**/*.md', 'docs/contribute/internal-limits.md'];
  const words = globSync(pages, { cwd: REPOSITORY })
    .map((page) => readFileSync(join(REPOSITORY, page), 'utf8'))
    .filter((text) => !text.startsWith('<!-- Made by npm run generate'))
    .flatMap((text) => text.replaceAll(CODE_BLOCK, '').match(/\S+/g) ?? []);
  expect(words.length).toBeGreaterThan(0);
  expect(words.length, 'The manual is too long. Cut repetition and internals').toBeLessThanOrEqual(60_000);
});

test.each([
  { pages: 'CHANGELOG.md', limit: 3_000, advice: 'Keep what users of the last release notice' },
  { pages: 'docs/design/*.md', limit: 35_000, advice: 'Cut history, and what the manual or the code says' },
  { pages: 'docs/contribute/architecture.md', limit: 3_000, advice: 'Move mechanisms to their design page' },
])('$pages has at most $limit words, including code blocks', ({ pages, limit, advice }) => {
  const words = globSync(pages, { cwd: REPOSITORY }).flatMap(
    (page) => readFileSync(join(REPOSITORY, page), 'utf8').match(/\S+/g) ?? [],
  );
  expect(words.length).toBeGreaterThan(0);
  expect(words.length, advice).toBeLessThanOrEqual(limit);
});
