import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const page = readFileSync(join(root, 'docs/contribute/architecture.md'), 'utf8');

test.each([
  { paths: ['docs/contribute/architecture.md'] },
  { paths: ['docs/design/*.md'] },
  { paths: ['CONTRIBUTING.md', 'docs/contribute/recipes.md', 'docs/contribute/writing-tests.md'] },
])('every source file that the contributor docs mention exists: $paths', ({ paths }) => {
  const text = globSync(paths, { cwd: root })
    .map((path) => readFileSync(join(root, path), 'utf8'))
    .join('\n');
  const named = [...text.matchAll(/`([a-z-]+\/[\w./-]+\.(?:ts|yaml|py|mjs|lua))`/g)].map(([, file]) => file ?? '');
  expect(named.length).toBeGreaterThan(25);
  expect(named.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

describe('the architecture page of the docs', () => {
  test.each(['core', 'io', 'operator', 'data-api', 'worker-image', 'cli'])('describes every folder of %s/', (layer) => {
    const folders = readdirSync(join(root, layer), { withFileTypes: true }).filter((entry) => entry.isDirectory());
    expect(folders.map(({ name }) => name).filter((name) => !sectionOf(layer).includes(`${name}/`))).toEqual([]);
  });
});

/** The lines about a top-level folder: its own and the indented ones that follow. */
function sectionOf(layer: string): string {
  const lines = page.split('\n');
  const start = lines.findIndex((line) => line.startsWith(`${layer}/ `));
  const length = lines.slice(start + 1).findIndex((line) => !line.startsWith(' '));
  return lines.slice(start, start + 1 + length).join('\n');
}
