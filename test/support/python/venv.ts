// Creates and caches the Python virtual environments of tests and tools, one for each interpreter and list of packages.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { runInstaller } from '../../../tools/cluster/command.ts';
import { withRetries } from '../../../tools/cluster/retry.ts';
import { cacheFolder } from '../../../tools/cluster/folders.ts';
import { withLock } from '../../../tools/cluster/lock.ts';
import { BASELINE_PYTHON, interpreterOf, PYTHON_ADVICE } from './interpreters.ts';

const INSTALL_TIMEOUT_MS = 5 * 60_000;

/** The Python version that these packages need. Undefined if the default will do. */
export function pythonNeededBy(requirements: readonly string[]): string | undefined {
  return requirements.some((each) => /^celery\S*==5\.[2-5]\./.test(each)) ? BASELINE_PYTHON : undefined;
}

/**
 * Returns the `python` of a virtual environment with these packages. The first call creates it in the cache folder,
 * under a lock. Pin each package, or the versions will depend on the day on which the environment was created. The
 * Python version defaults to the one that they need, then to `ARPEGGIO_TEST_PYTHON`, and then to the machine's.
 */
export async function pythonWith(
  requirements: readonly string[],
  pythonVersion = pythonNeededBy(requirements) ?? process.env['ARPEGGIO_TEST_PYTHON'],
): Promise<string> {
  const { program, version } = await interpreterOf(pythonVersion);
  // Prereleases cannot be pinned, so they are installed anew each day.
  const day = requirements.includes('--pre') ? [new Date().toDateString()] : [];
  const key = createHash('sha256')
    .update([`${program} ${version}`, ...requirements, ...day].join('\n'))
    .digest('hex')
    .slice(0, 12);
  const folder = join(cacheFolder(), `venv-${key}`);
  const python = join(folder, 'bin', 'python');
  const completeMarker = join(folder, 'whole');
  if (existsSync(completeMarker)) return python;
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(completeMarker)) return;
    // Remove what an interrupted build left behind.
    rmSync(folder, { recursive: true, force: true });
    console.error(`making a Python environment with ${requirements.join(', ')}`);
    await runPython(program, ['-m', 'venv', folder]);
    const install = ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', ...requirements];
    await withRetries('pip install', () => runPython(python, install));
    writeFileSync(completeMarker, `${requirements.join('\n')}\n`);
  });
  return python;
}

/** Does not block the event loop: an installation can take minutes, and the calling test may have connections open. */
async function runPython(program: string, args: readonly string[]): Promise<void> {
  try {
    await runInstaller(program, args, INSTALL_TIMEOUT_MS);
  } catch (error) {
    throw new Error(`${errorText(error)}. ${PYTHON_ADVICE}, and a package index to install from`, { cause: error });
  }
}

/** The folder of the packages in the virtual environment of this interpreter. */
export function packagesOf(python: string): string {
  const lib = join(dirname(python), '../lib');
  return join(lib, readdirSync(lib)[0] ?? '', 'site-packages');
}
