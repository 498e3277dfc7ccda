import { join } from 'node:path';
import { ROOT, runWithOutput } from '../../scripts/command.ts';
import { withPythonChecks } from '../../test/support/celery.ts';
import { NEWEST_PYTHON } from '../../test/support/python-interpreters.ts';
import { pythonWith } from '../../test/support/python-venv.ts';

/** Runs the checks of Python that the first argument names, in an environment of pinned tools. */

const cache = join(ROOT, 'node_modules', '.cache', 'arpeggio');
/** The oldest Python that mypy can check for. ruff checks the syntax of the oldest supported one. */
const OLDEST_PYTHON_OF_MYPY = '3.10';

/** The target does not depend on this machine, so that mypy sees the branches for every Python and system we ship for. */
function mypy(version: string, platform: string): readonly string[] {
  const target = ['--python-version', version, '--platform', platform];
  return ['mypy', '--config-file', 'python/pyproject.toml', '--cache-dir', join(cache, 'mypy'), ...target];
}

const checks: Readonly<Record<string, readonly (readonly string[])[]>> = {
  lint: [
    ['ruff', 'check', '--no-cache'],
    ['ruff', 'format', '--no-cache', '--check'],
  ],
  types: [mypy(OLDEST_PYTHON_OF_MYPY, 'linux'), mypy(NEWEST_PYTHON, 'darwin')],
  tests: [['pytest', '--quiet', '-p', 'no:cacheprovider', 'python/tests']],
  fix: [
    ['ruff', 'check', '--no-cache', '--fix', '--exit-zero'],
    ['ruff', 'format', '--no-cache'],
  ],
};

const name = process.argv[2] ?? '';
const commands = checks[name];
if (commands === undefined) {
  console.error(`no check of Python is called "${name}"; there are: ${Object.keys(checks).join(', ')}`);
  process.exit(2);
}
const python = await pythonWith(withPythonChecks);
for (const words of commands) {
  const { code } = await runWithOutput({ name, argv: [python, '-B', '-m', ...words] });
  if (code !== 0) process.exitCode = 1;
}
