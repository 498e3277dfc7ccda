import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import type { BoundProcess } from '../../../test/support/processes/bound-process.ts';

/**
 * Saves the stdout and stderr of a process of the endurance test as `<name>.log` in `folder`. Does nothing without a
 * folder.
 */
export function saveOutput({ child }: BoundProcess, folder: string | undefined, name: string): void {
  if (folder === undefined) return;
  const file = createWriteStream(join(folder, `${name}.log`));
  child.stdout?.pipe(file, { end: false });
  child.stderr?.pipe(file, { end: false });
}
