/** Shortens the installations of all development packages that tests make in copies of the repository. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

interface LockedPackage {
  readonly name?: string;
  readonly version?: string;
  readonly integrity?: string;
  resolved?: string;
}

/**
 * Adds each package's URL to the lock file in `folder`, as npm does by default. Without it, npm reads the metadata of all
 * versions of every package to find the URL. It checks the same hashes either way.
 */
export function addTarballUrls(folder: string): void {
  const registry = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim().replace(/\/$/, '');
  const file = join(folder, 'package-lock.json');
  const lock = JSON.parse(readFileSync(file, 'utf8')) as { readonly packages: Record<string, LockedPackage> };
  for (const [path, locked] of Object.entries(lock.packages)) {
    const { name = path.replace(/.*node_modules\//, ''), version, integrity } = locked;
    if (integrity !== undefined) locked.resolved ??= `${registry}/${name}/-/${basename(name)}-${version}.tgz`;
  }
  writeFileSync(file, JSON.stringify(lock));
}
