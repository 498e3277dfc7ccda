import { spawnSync } from 'node:child_process';
import { errorText } from '#core/base/error-text.ts';
import { chromiumProgram } from '../../test/support/chromium.ts';
import { installPackages } from '../cluster/packages.ts';
import type { SuiteName } from './suites.ts';

type Prerequisite = {
  readonly what: string;
  readonly neededBy: readonly SuiteName[];
  /** A command that succeeds if the program is present. */
  readonly probe: readonly [string, ...string[]];
  readonly debianPackages: readonly string[];
};

const prerequisites: readonly Prerequisite[] = [
  {
    what: 'redis-server',
    neededBy: ['conformance', 'golden', 'scenarios', 'integration'],
    probe: ['redis-server', '--version'],
    debianPackages: ['redis-server'],
  },
  {
    what: 'Python 3 with venv',
    neededBy: ['golden', 'integration'],
    probe: ['python3', '-c', 'import venv, ensurepip'],
    debianPackages: ['python3', 'python3-venv'],
  },
  {
    what: 'Chromium',
    neededBy: ['integration'],
    probe: [chromiumProgram, '--version'],
    debianPackages: ['chromium-headless-shell'],
  },
  {
    what: 'promtool',
    neededBy: ['integration'],
    probe: ['promtool', '--version'],
    debianPackages: ['prometheus'],
  },
];

/**
 * Installs programs that the suites need and the machine lacks, where that needs no confirmation (as root on Debian or
 * Ubuntu). Returns a sentence for each that is still missing, with a way to get it.
 */
export async function installPrerequisites(suites: readonly SuiteName[]): Promise<string[]> {
  const missing = prerequisites.filter(
    ({ neededBy, probe }) => neededBy.some((name) => suites.includes(name)) && !answers(probe),
  );
  let failure = '';
  await installPackages(missing.flatMap(({ debianPackages }) => debianPackages)).catch((error: unknown) => {
    failure = errorText(error);
  });
  return missing
    .filter(({ probe }) => !answers(probe))
    .map(({ what, neededBy, debianPackages }) => {
      const way = `install it (Debian: apt-get install ${debianPackages.join(' ')}) and run again`;
      return `${what} is missing (needed by ${neededBy.join(', ')}): ${way}. ${failure}`.trimEnd();
    });
}

function answers([program, ...args]: readonly [string, ...string[]]): boolean {
  return spawnSync(program, args, { stdio: 'ignore' }).status === 0;
}
