// Ensures that the machine has the system packages that the selected test suites need, before `npm test`, the benchmark
// or an endurance test starts.
import { errorText } from '#core/base/error-text.ts';
import { installPackages } from '../cluster/packages.ts';
import { lacksOf, stopIfLacking } from './machine-needs.mjs';
import type { SuiteName } from './request.mjs';
import { thisMachine } from './this-machine.mjs';

/** Installs the missing Debian packages. Exits the process if something is still missing afterwards. */
export async function installPrerequisites(suites: readonly SuiteName[]): Promise<void> {
  const { packages, lacks } = lacksOf(suites, thisMachine());
  stopIfLacking(lacks);
  if (packages.length === 0) return;
  await installPackages(packages).catch((error: unknown) => console.error(errorText(error)));
  const after = lacksOf(suites, thisMachine());
  stopIfLacking([...after.lacks, ...after.packages.map((name) => `${name}: apt-get did not provide it; install it`)]);
}
