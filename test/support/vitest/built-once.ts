// Shares build output, such as a bundled program, among the test files of one Vitest run. The first file that needs a
// build makes it under a lock, and the others reuse it.
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withLock } from '../../../tools/cluster/lock.ts';
import { sharedTempFolder } from './shared-temp-folder.ts';

/**
 * Returns the folder of the build with this name, and calls `build` to fill it on first use. Tests must not modify it.
 */
export async function builtOnce(name: string, build: (folder: string) => Promise<unknown>): Promise<string> {
  const folder = join(sharedTempFolder(), name);
  const completeMarker = `${folder}.whole`;
  if (existsSync(completeMarker)) return folder;
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(completeMarker)) return;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    await build(folder);
    writeFileSync(completeMarker, '');
  });
  return folder;
}
