// Implements `npm run deploy -- --plugin`: builds `kubectl arpeggio` as a single executable, and installs it into a
// folder on the user's PATH.
import { accessSync, constants, existsSync } from 'node:fs';
import { copyFile, mkdir, rename } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { runQuietly } from '../../scripts/command.ts';
import { runCommand } from '../cluster/command.ts';

const PLUGIN = 'kubectl-arpeggio';

/**
 * The folder `named`, or else the first folder on the PATH that is suitable for the plugin. Throws if there is none.
 */
export function pluginFolderOf(named: string | undefined, path = process.env['PATH'] ?? '', home = homedir()): string {
  // npm prepends folders of this clone, which are not on the PATH of the user's shell.
  const folders = path.split(delimiter).filter((each) => isAbsolute(each) && !each.includes('node_modules'));
  const conventional = [...['.local/bin', 'bin', '.krew/bin'].map((each) => join(home, each)), '/usr/local/bin'];
  // Version managers clear their shim folders, and /bin and /usr/bin belong to the system.
  const isBesideKubectl = (folder: string): boolean =>
    existsSync(join(folder, 'kubectl')) && !/shims|^(\/usr)?\/bin$/.test(folder);
  const fits = (folder: string): boolean =>
    existsSync(join(folder, PLUGIN)) ||
    ((conventional.includes(folder) || isBesideKubectl(folder)) && isWritable(folder));
  const folder = named === undefined ? folders.map((each) => resolve(each)).find(fits) : resolve(named);
  if (folder !== undefined && isWritable(folder)) return folder;
  const problem =
    folder === undefined ? 'no folder of your PATH can take the plugin' : `you may not write ${join(folder, PLUGIN)}`;
  throw new Error(`${problem}; run export PATH="$HOME/.local/bin:$PATH" first, or name a folder with --plugin-folder`);
}

/** A folder that does not exist counts if it can be made. */
function isWritable(folder: string): boolean {
  if (!existsSync(folder)) return isWritable(dirname(folder));
  try {
    accessSync(`${folder}/.`, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Builds the plugin as one file that needs neither Node nor this clone, checks that it starts, and resolves to its
 * path.
 */
export async function buildPlugin(scratch: string): Promise<string> {
  const { code, output } = await runQuietly({
    name: PLUGIN,
    argv: ['node', 'scripts/package.ts', scratch, '--single-file'],
  });
  if (code !== 0) throw new Error(`the plugin cannot be built: ${output.trim()}`);
  await runCommand(join(scratch, PLUGIN), ['--help']);
  return join(scratch, PLUGIN);
}

export async function installPlugin(built: string, folder: string): Promise<void> {
  const unfinished = join(folder, `.${PLUGIN}.part`);
  await mkdir(folder, { recursive: true });
  // Copy and rename, because the old file may be running, or may be a symlink into a package.
  await copyFile(built, unfinished);
  await rename(unfinished, join(folder, PLUGIN));
}
