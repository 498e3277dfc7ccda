import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { builtOnce } from '../../support/vitest/built-once.ts';
import { copySources, typed, version } from './users-shell.ts';

/** The path of the archive that `npm run package` has made in a copy of the repository, once for all test files. */
export async function npmArchive(): Promise<string> {
  const clone = await builtOnce('npm-run-package', (folder) => {
    copySources(folder);
    symlinkSync(join(REPOSITORY, 'node_modules'), join(folder, 'node_modules'));
    return typed('npm run package', { cwd: folder });
  });
  return join(clone, 'dist', `arpeggio-${version}.tgz`);
}
