// Installs the Debian packages that the local cluster and the tests need, with apt-get.
import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { withRetries } from './retry.ts';
import { findProgram, runCommand } from './command.ts';
import nodePrograms from './node-programs.json' with { type: 'json' };
import { say, withProgress } from './progress.ts';

/**
 * Installs the missing programs of a cluster with real nodes. Rejects if there is no apt. `node-programs.json` maps
 * each Debian package to the names or paths at which one of its programs may be found.
 */
export async function installForFullLevel(): Promise<void> {
  const isInstalled = (nameOrPath: string): boolean =>
    isAbsolute(nameOrPath) ? existsSync(nameOrPath) : findProgram(nameOrPath) !== undefined;
  const missing = Object.entries(nodePrograms).filter(([, candidates]) => !candidates.some(isInstalled));
  await installPackages(missing.map(([name]) => name));
}

/** Installs these Debian or Ubuntu packages. The list may be empty. */
export async function installPackages(packages: readonly string[]): Promise<void> {
  if (packages.length === 0) return;
  const names = packages.join(' ');
  if (findProgram('apt-get') === undefined) {
    throw new Error(`missing: ${names} (Debian's names), and there is no apt-get here; install them and run again`);
  }
  if (process.getuid?.() !== 0) throw new Error(`missing: ${names}; run 'sudo apt-get install ${names}' and try again`);
  say(`installing with apt-get: ${names}`);
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  const apt = 'apt-get -q -o DPkg::Lock::Timeout=300 -o Acquire::Retries=3';
  const install = async (): Promise<void> => {
    await runCommand('sh', ['-c', `${apt} update`], { env });
    await runCommand('sh', ['-c', withoutServices(`${apt} install -y --no-install-recommends ${names}`)], { env });
  };
  // The mirror may change its indexes and packages during the download. The next attempt reads the indexes again.
  await withProgress('apt-get', () => withRetries('apt-get', install));
}

/**
 * Wraps an install command so that it starts no services, through Debian's policy-rc.d. An existing policy is left
 * unchanged.
 */
function withoutServices(command: string): string {
  const policy = '/usr/sbin/policy-rc.d';
  return `if [ -e ${policy} ]; then ${command}; else printf '#!/bin/sh\\nexit 101\\n' > ${policy} && chmod +x ${policy}; ${command}; code=$?; rm -f ${policy}; exit $code; fi`;
}
