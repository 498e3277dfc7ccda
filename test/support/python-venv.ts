import { createHash } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { attempted } from '../../tools/cluster/attempts.ts';
import { cacheFolder } from '../../tools/cluster/folders.ts';
import { withLock } from '../../tools/cluster/lock.ts';

const BUILD_WITHIN_MS = 5 * 60_000;
const SYSTEM_PYTHON = '/usr/bin/python3';

/**
 * Returns the `python` of a virtual environment with these packages. The first call creates the environment in the
 * cache folder, under a lock; later calls find it there. Give a version for each package: otherwise the versions depend
 * on the day on which the environment was made.
 */
export async function pythonWith(requirements: readonly string[]): Promise<string> {
  const { program, version } = basePython();
  const key = createHash('sha256')
    .update([`${program} ${version}`, ...requirements].join('\n'))
    .digest('hex')
    .slice(0, 12);
  const folder = join(cacheFolder(), `venv-${key}`);
  const python = join(folder, 'bin', 'python');
  const whole = join(folder, 'whole');
  if (existsSync(whole)) return python;
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(whole)) return;
    // Remove what an interrupted build left behind.
    rmSync(folder, { recursive: true, force: true });
    console.error(`making a Python environment with ${requirements.join(', ')}`);
    run(program, ['-m', 'venv', folder]);
    const install = ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', ...requirements];
    await attempted('pip install', () => Promise.resolve().then(() => run(python, install)));
    writeFileSync(whole, `${requirements.join('\n')}\n`);
  });
  return python;
}

interface Python {
  readonly program: string;
  readonly version: string;
}

let base: Python | undefined;

/**
 * The `python3` of the path, or the system's if that is the same release of the language. Distributions optimise their
 * build, and pyenv does not: Celery then starts in a fifth less time.
 */
function basePython(): Python {
  if (base !== undefined) return base;
  const own = pythonAt('python3');
  const releaseOf = ({ version }: Python): string => version.split('.', 2).join('.');
  const system = spawnSync(SYSTEM_PYTHON, ['-c', 'import ensurepip']).status === 0 ? pythonAt(SYSTEM_PYTHON) : own;
  base = releaseOf(system) === releaseOf(own) ? system : own;
  return base;
}

function pythonAt(name: string): Python {
  const [program = name, version = ''] = run(name, [
    '-c',
    'import sys; print(sys.executable); print(sys.version)',
  ]).split('\n');
  return { program, version };
}

function run(program: string, args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8', timeout: BUILD_WITHIN_MS });
  if (status === 0) return stdout.trim();
  const said = error?.message ?? `it ended with ${String(status)}: ${stderr.slice(-800)}`;
  const way =
    'Python 3 with venv is needed (Debian: apt-get install python3-venv), and a package index to install from';
  throw new Error(`${program} ${args.join(' ')} failed: ${said}. ${way}`);
}
