// Stands in for the launcher's volume when the container of a Celery pod runs as a local process.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { launcher, launcherFileName, launcherFolder } from '#operator/desired/runtimes/launcher.ts';

/** Writes the launcher's file into a folder if the command reads it, and returns the command with that path. */
export function mountLauncher(
  command: readonly string[],
  folder: string,
  { file }: { readonly file: () => Buffer } = launcher.mounted,
): string[] {
  const at = command.indexOf(`${launcherFolder}/${launcherFileName}`);
  if (at < 0) return [...command];
  const path = join(folder, launcherFileName);
  if (!existsSync(path)) writeFileSync(path, file());
  return command.with(at, path);
}
