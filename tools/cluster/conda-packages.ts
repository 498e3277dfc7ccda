// Installs pinned versions of servers and tools from conda-forge, once for each machine.
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { findProgram, runInstaller } from './command.ts';
import { withRetries } from './retry.ts';
import { cacheFolder } from './folders.ts';
import { withLock } from './lock.ts';

const INSTALL_TIMEOUT_MS = 10 * 60_000;

/**
 * Installs packages such as `redis-server=6.2.6` with `micromamba`, unless they are installed already. Returns their
 * folder, which has the programs in `bin`. `name` is the folder's name in the cache, or an absolute path.
 */
export async function condaPackages(name: string, packages: readonly string[]): Promise<string> {
  const folder = resolve(cacheFolder(), name);
  const completeMarker = join(folder, 'whole');
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(completeMarker)) return;
    if (findProgram('micromamba') === undefined)
      throw new Error(`cannot install ${packages.join(' and ')}: micromamba is missing; put it on the PATH`);
    // Remove what an interrupted installation left behind.
    rmSync(folder, { recursive: true, force: true });
    console.error(`installing from conda-forge: ${packages.join(' ')}`);
    await withRetries('micromamba', () => install(folder, packages));
    writeFileSync(completeMarker, `${packages.join('\n')}\n`);
  });
  return folder;
}

function install(folder: string, packages: readonly string[]): Promise<string> {
  const args = ['create', '--yes', '--quiet', '--prefix', folder, '--override-channels', '--channel', 'conda-forge'];
  return runInstaller('micromamba', [...args, ...packages], INSTALL_TIMEOUT_MS);
}
