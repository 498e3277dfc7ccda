// Lints the Lua scripts as Redis gets them, with their includes and constants resolved. It passes them to
// `lint_lua.py`, which has the rules, in a Python environment with a pinned parser.
import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../scripts/command.ts';
import { assembleLua, includesOf, luaScriptPaths } from '../../scripts/generated/lua-scripts.ts';
import { pythonWith } from '../../test/support/python/venv.ts';

const parser = ['tree-sitter==0.26.1', 'tree-sitter-lua==0.5.0'];

/** The names that the caller of a script defines before its text. */
const extraGlobals: Readonly<Record<string, readonly string[]>> = { 'io/redis/run-commands.lua': ['scripts'] };

/** These are also linted alone, so that none can use a local of the function into which they are included. */
const parts = includesOf('io/brokers/keyed-queues/open-key-queues.lua');

const scripts = [...new Set([...luaScriptPaths, ...parts])].map((path) => ({
  lines: assembleLua(path),
  globals: extraGlobals[path] ?? [],
}));
const files = globSync('io/**/*.lua', { cwd: ROOT });

const { status } = spawnSync(await pythonWith(parser), ['-B', join(import.meta.dirname, 'lint_lua.py')], {
  input: JSON.stringify({ scripts, files }),
  stdio: ['pipe', 'inherit', 'inherit'],
});
process.exitCode = status ?? 1;
