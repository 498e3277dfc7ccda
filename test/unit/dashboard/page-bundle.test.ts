import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundlePage } from '../../../scripts/page-bundle.ts';

// The page's own types reject most of these, but the files of core/ that it loads are checked with Node's types.
// esbuild rewrites newer syntax for older browsers, and adds no missing method.
const tooNew = /\.getOrInsert(Computed)?\(|\bTemporal\.|\.(from|to)Base64\(|\.toArray\(\)/g;

test("the dashboard's page calls none of Node's newer methods that its oldest browsers lack", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'arpeggio-page-'));
  await bundlePage(folder.path);
  expect(readFileSync(join(folder.path, 'page.js'), 'utf8').match(tooNew)).toBeNull();
});
