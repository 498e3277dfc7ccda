import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { commitAll, typed } from './users-shell.ts';

/** `scripts/prepare.mjs` and `scripts/start.mjs` under other settings of npm, in a repository that is quick to install. */

const top = mkdtempSync(join(tmpdir(), 'arpeggio-from-git-'));
const clone = join(top, 'clone');
const manifest = { name: 'arpeggio', version: '1.0.0', type: 'module', bin: { arpeggio: 'built.mjs' } };
const files = {
  'package.json': JSON.stringify({
    ...manifest,
    scripts: { prepare: 'node scripts/prepare.mjs' },
    devDependencies: { tool: 'file:tool' },
  }),
  'tool/package.json': JSON.stringify({ name: 'tool', version: '1.0.0' }),
  'tool/index.js': '',
  '.gitignore': 'node_modules\n',
  'scripts/package.ts': `import 'tool';
import { mkdirSync, writeFileSync } from 'node:fs';
mkdirSync('dist/npm', { recursive: true });
writeFileSync('dist/npm/package.json', '${JSON.stringify({ ...manifest, files: ['built.mjs'] })}');
writeFileSync('dist/npm/built.mjs', '#!/usr/bin/env node\\nconsole.log("built")');`,
};

beforeAll(async () => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(clone, name)), { recursive: true });
    writeFileSync(join(clone, name), text);
  }
  for (const name of ['scripts/prepare.mjs', 'scripts/start.mjs']) cpSync(join(REPOSITORY, name), join(clone, name));
  await typed('npm install --package-lock-only --ignore-scripts', { cwd: clone });
  await commitAll(clone);
});
afterAll(() => rmSync(top, { recursive: true }));

test.each([
  ['over an earlier installation', 'npm install -g $FROM && npm install -g $FROM'],
  ['with --location and --prefix', 'npm_config_prefix=$PWD/other npm install --location=global --prefix $PWD $FROM'],
  ['for production', 'NODE_ENV=production npm install -g --omit=dev --no-package-lock $FROM'],
])('a global npm installation of Arpeggio from Git works %s', async (_how, command) => {
  const cwd = mkdtempSync(join(top, 'prefix-'));
  const env = { npm_config_prefix: cwd, npm_config_cache: join(top, 'cache'), FROM: `git+file://${clone}` };
  await typed(command, { cwd, env });
  expect(await typed('bin/arpeggio', { cwd })).toBe('built\n');
  expect(readdirSync(join(cwd, 'lib/node_modules'))).toEqual(['arpeggio']);
});

test('a clone of the repository installs its development dependencies, however npm is configured', async () => {
  const env = { NODE_ENV: 'production', npm_config_dry_run: 'true', npm_config_location: 'global' };
  await typed('node scripts/start.mjs scripts/package.ts', { cwd: clone, env: { ...env, npm_config_prefix: top } });
  expect(readdirSync(join(clone, 'dist/npm'))).toContain('built.mjs');
});
