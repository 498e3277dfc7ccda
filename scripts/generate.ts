// `npm run generate` writes all generated files, such as the CRDs and the reference pages, and adds new names to the
// page of released names. With `--check` it writes nothing, prints the stale files, and exits with 1 if there are any.
// In both modes it exits with 1 if a released name is missing from the product.
import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { argv, exit } from 'node:process';
import { fileURLToPath } from 'node:url';
import { buildLuaScripts, luaScriptsPath } from './generated/lua-scripts.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');

function isStale(path: string, text: string): boolean {
  try {
    return readFileSync(join(root, path), 'utf8') !== text;
  } catch {
    return true;
  }
}

// The Lua scripts are generated first, because the product imports them and the other generators import the product.
if (!argv.includes('--check')) await writeFile(join(root, luaScriptsPath), buildLuaScripts());
const { buildGeneratedFiles } = await import('./generated/files.ts');
const { releasedNames } = await import('./generated/released-names.ts');
const {
  buildReleasedNamesPage,
  readManual,
  releasedNamesPath,
  missingReleasedNames: vanishedNames,
} = await import('./generated/released-names-page.ts');

const names = releasedNames();
const generated = buildGeneratedFiles();
const files = new Map([...generated, [releasedNamesPath, buildReleasedNamesPage(names, readManual(generated))]]);
const missing = vanishedNames(names);
for (const name of missing) {
  console.error(
    `${name} is gone, and users hold that name: bring it back; if it has to go, delete its line in ${releasedNamesPath} and say in CHANGELOG.md what to use instead`,
  );
}

const stale = [...files].filter(([path, text]) => isStale(path, text));
if (argv.includes('--check')) {
  for (const [path] of stale) console.error(`${path} is stale: run npm run generate, and commit what it wrote`);
  exit(stale.length + missing.length === 0 ? 0 : 1);
}
for (const [path, text] of stale) {
  await mkdir(dirname(join(root, path)), { recursive: true });
  await writeFile(join(root, path), text);
  console.log(`wrote ${path}`);
}
if (stale.length === 0) console.log('everything that is generated is fresh');
if (missing.length > 0) exit(1);
