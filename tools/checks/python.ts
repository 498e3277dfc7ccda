import { join } from 'node:path';
import { ROOT, runAloud } from '../../scripts/command.ts';
import { pythonWith } from '../../test/support/python-venv.ts';

/** Runs the checks of Python that the first argument names, in an environment of pinned tools. */

const requirements = [
  'ruff==0.17.8',
  'mypy==2.5.0',
  'pytest==9.2.0',
  'celery[redis]==5.7.0',
  'kombu==5.7.0',
  'redis==8.1.0',
];
const cache = join(ROOT, 'node_modules', '.cache', 'arpeggio');

const checks: Readonly<Record<string, readonly (readonly string[])[]>> = {
  lint: [
    ['ruff', 'check', '--no-cache'],
    ['ruff', 'format', '--no-cache', '--check'],
  ],
  types: [['mypy', '--config-file', 'python/pyproject.toml', '--cache-dir', join(cache, 'mypy')]],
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
const python = await pythonWith(requirements);
for (const words of commands) {
  const { code } = await runAloud({ name, argv: [python, '-B', '-m', ...words] });
  if (code !== 0) process.exitCode = 1;
}
