// Chooses the Python interpreter for a test's virtual environment: the machine's own, or one from conda-forge.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { findProgram } from '../../../tools/cluster/command.ts';
import { condaPackages } from '../../../tools/cluster/conda-packages.ts';

const RUN_TIMEOUT_MS = 5 * 60_000;
const SYSTEM_PYTHON = '/usr/bin/python3';

/** The oldest Python that the launcher and `arpeggio_celery` support. */
export const OLDEST_PYTHON = '3.7';
/** For Celery before 5.6: kombu 5.2.4 cannot be imported on 3.12, and the later ones do not support 3.15. */
export const BASELINE_PYTHON = '3.11';
/** The newest release of Python. The suites with servers use it by default, on every machine. */
export const NEWEST_PYTHON = '3.15';

export const PYTHON_ADVICE = 'Python 3 with venv is needed (Debian: apt-get install python3-venv)';

export interface Interpreter {
  readonly program: string;
  /** `sys.version`. */
  readonly version: string;
}

/** The Python of that version, such as `3.14`. Without a version, the machine's own. */
export async function interpreterOf(version: string | undefined): Promise<Interpreter> {
  if (version === undefined || isMachinePython(version)) return machinePython();
  const interpreter = fromConda.get(version) ?? installFromConda(version);
  fromConda.set(version, interpreter);
  return interpreter;
}

/** Whether `interpreterOf` can provide that version on this machine. */
export function canProvidePython(version: string): boolean {
  return isMachinePython(version) || findProgram('micromamba') !== undefined;
}

const fromConda = new Map<string, Promise<Interpreter>>();

async function installFromConda(version: string): Promise<Interpreter> {
  const folder = await condaPackages(`python-${version}`, [`python=${version}`]);
  return interpreterAt(join(folder, 'bin', 'python3'));
}

let cachedMachinePython: Interpreter | undefined;

/**
 * The `python3` on the PATH, or the system's if that has the same minor version. Distributions optimise their build and
 * pyenv does not, so Celery starts in a fifth less time on the system's.
 */
function machinePython(): Interpreter {
  if (cachedMachinePython !== undefined) return cachedMachinePython;
  const onPath = interpreterAt('python3');
  const system =
    spawnSync(SYSTEM_PYTHON, ['-c', 'import ensurepip']).status === 0 ? interpreterAt(SYSTEM_PYTHON) : onPath;
  cachedMachinePython = minorVersionOf(system) === minorVersionOf(onPath) ? system : onPath;
  return cachedMachinePython;
}

function isMachinePython(version: string): boolean {
  return minorVersionOf(machinePython()) === version;
}

function minorVersionOf({ version }: Interpreter): string {
  return version.split('.', 2).join('.');
}

function interpreterAt(name: string): Interpreter {
  const args = ['-c', 'import sys; print(sys.executable); print(sys.version)'];
  const { status, stdout, stderr, error } = spawnSync(name, args, { encoding: 'utf8', timeout: RUN_TIMEOUT_MS });
  if (status !== 0) {
    const reason = error?.message ?? `it ended with ${String(status)}: ${stderr.slice(-800)}`;
    throw new Error(`cannot run ${name}: ${reason}. ${PYTHON_ADVICE}`);
  }
  const [program = name, version = ''] = stdout.trim().split('\n');
  return { program, version };
}
