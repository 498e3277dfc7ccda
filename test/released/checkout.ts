import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { REPOSITORY } from '../../tools/cluster/folders.ts';

/** The files of a commit in a separate folder, with the packages that the commit needs. */
export interface Checkout {
  readonly folder: string;
  remove(): void;
}

/** Needs the repository's history. A link to our own packages would put their path into the programs that are packed. */
export function checkOut(commit: string): Checkout {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), `arpeggio-${commit}-`));
  const archive = execFileSync('git', ['archive', commit], { cwd: REPOSITORY, maxBuffer: 256 * 1024 * 1024 });
  execFileSync('tar', ['-x', '-C', folder], { input: archive });
  execFileSync('npm', ['ci', '--no-audit', '--no-fund'], { cwd: folder, stdio: 'inherit' });
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true }) };
}
