// Checks out the baseline commit for `npm run bench -- --against <commit>`. The baseline runs as a second Arpeggio with
// its own servers, and its measurements alternate with those of this checkout.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../../scripts/command.ts';
import type { BenchOptions } from './bench-options.ts';
import { UsageError } from './options.ts';

/**
 * Extracts the commit into a temporary folder, which is removed when the process exits, and returns the options that
 * measure it. It gets the packages of its own lock file, because it may not work with later ones.
 */
export function checkOutBaseline(options: BenchOptions): BenchOptions | undefined {
  const { against, profile } = options;
  if (against === undefined) return undefined;
  const revParse = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${against}^{commit}`];
  const { status, stdout } = spawnSync('git', revParse, { cwd: ROOT, encoding: 'utf8' });
  if (status !== 0) throw new UsageError(`--against is "${against}"; it is a commit, tag or branch of this repository`);

  const checkout = mkdtempSync(join(realpathSync(tmpdir()), 'arpeggio-baseline-'));
  process.once('exit', () => rmSync(checkout, { recursive: true, force: true }));
  const archive = execFileSync('git', ['archive', stdout.trim()], { cwd: ROOT, maxBuffer: 256 * 1024 * 1024 });
  execFileSync('tar', ['-x', '-C', checkout], { input: archive });
  if (lockedPackagesOf(checkout) === lockedPackagesOf(ROOT))
    symlinkSync(join(ROOT, 'node_modules'), join(checkout, 'node_modules'));
  else execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: checkout });
  return { ...options, checkout, profile: profile === undefined ? undefined : join(profile, 'against') };
}

/** Leaves out the entry of the project itself, whose version differs between releases. */
function lockedPackagesOf(checkout: string): string {
  const { packages } = JSON.parse(readFileSync(join(checkout, 'package-lock.json'), 'utf8')) as { packages: object };
  return JSON.stringify({ ...packages, '': undefined });
}

/**
 * Whether these options measure the baseline. A measurement that calls this checkout's code directly is skipped there.
 */
export function isBaseline({ checkout }: BenchOptions): boolean {
  return checkout !== ROOT;
}

/** Loads a module of the checkout that is measured. `path` is relative to its root. */
export function importMeasured<Module>({ checkout }: BenchOptions, path: string): Promise<Module> {
  return import(pathToFileURL(join(checkout, path)).href) as Promise<Module>;
}
