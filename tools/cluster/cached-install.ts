// Installs third-party programs that developer tools need, such as the benchmark's peers, into the cache folder. An
// installation is keyed by a hash of its lock files, and appears atomically.
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withRetries } from './retry.ts';
import { findProgram, runCommand } from './command.ts';
import { cacheFolder } from './folders.ts';
import { withLock } from './lock.ts';
import { withProgress } from './progress.ts';

export interface InstallRecipe {
  readonly name: string;
  /** The files that pin what is installed. A change to any of them causes a new installation. */
  readonly files: readonly string[];
  /** The program that installs it, and where to get that. */
  readonly needs: { readonly program: string; readonly from: string };
  readonly install: (folder: string) => Promise<unknown>;
}

/**
 * Returns the folder of the recipe's installation, and installs it on the first call. Rejects with the reason if it
 * cannot.
 */
export async function cachedInstall({ name, files, needs, install }: InstallRecipe): Promise<string> {
  const hash = createHash('sha256').update(process.arch);
  for (const file of files) hash.update(readFileSync(file));
  const folder = join(cacheFolder(), `${name}-${hash.digest('hex').slice(0, 12)}`);
  if (existsSync(folder)) return folder;
  if (findProgram(needs.program) === undefined)
    throw new Error(`${needs.program} is not on the PATH; install it from ${needs.from}`);
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(folder)) return;
    const unfinished = `${folder}.part`;
    rmSync(unfinished, { recursive: true, force: true });
    mkdirSync(unfinished);
    await withProgress(`installing ${name}`, () => withRetries(`installing ${name}`, () => install(unfinished)));
    renameSync(unfinished, folder);
  });
  return folder;
}

/** Installs the npm packages of package.json and package-lock.json in the folder `sources`, in the same way. */
export function cachedPackages(name: string, sources: string): Promise<string> {
  const pins = ['package.json', 'package-lock.json'];
  return cachedInstall({
    name,
    files: pins.map((file) => join(sources, file)),
    needs: { program: 'npm', from: 'https://nodejs.org' },
    install: (folder) => {
      for (const file of pins) copyFileSync(join(sources, file), join(folder, file));
      const args = ['ci', '--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund', '--include=optional'];
      return runCommand('npm', args, { cwd: folder });
    },
  });
}
