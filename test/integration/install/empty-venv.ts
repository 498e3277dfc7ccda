/** Makes a virtualenv for a test of `pip install`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { runCommand } from '../../../tools/cluster/command.ts';

/**
 * Makes a virtualenv without packages in `folder`, and resolves to its `bin`. Its `pip` runs the pip of `python` for this
 * environment, because installing another pip takes longer than most installations that we test.
 */
export async function emptyVenv(python: string, folder: string): Promise<string> {
  await runCommand(python, ['-m', 'venv', '--without-pip', folder]);
  const bin = join(folder, 'bin');
  const pip = [python, '-m', 'pip', '--python', join(bin, 'python')].map(shellQuote).join(' ');
  writeFileSync(join(bin, 'pip'), `#!/bin/sh\nexec ${pip} "$@"\n`, { mode: 0o755 });
  return bin;
}
