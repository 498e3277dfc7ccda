// Provides the source code of Arpeggio's own Python modules, which local runs copy to a temporary folder and load into
// the user's Python.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launcherLuaFiles } from '#core/celery/launcher-lua-files.ts';

/** The text of each file, keyed by its path relative to a folder on PYTHONPATH. */
export type LocalSources = Readonly<Record<string, string>>;

/** The sources as JSON. Defined only in a bundle, which has no `python/` folder beside it. */
declare const BUNDLED_LOCAL_SOURCES: string | undefined;

/** The files of this folder are placed at the top level, beside the packages. */
const commandsFolder = 'local_commands/';

/** Returns the Python sources that run with the user's app on this machine. They are not sent to any pod. */
export function localSources(): LocalSources {
  if (typeof BUNDLED_LOCAL_SOURCES === 'string') return JSON.parse(BUNDLED_LOCAL_SOURCES) as LocalSources;
  const root = join(import.meta.dirname, '../../../python');
  const paths = ['arpeggio_celery/', 'arpeggio_launcher/', 'arpeggio_local/', commandsFolder].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => folder + path),
  );
  const modules = paths.filter((path) => path.endsWith('.py')).toSorted();
  const sources = modules.map(
    (path) => [path.replace(commandsFolder, ''), readFileSync(join(root, path), 'utf8')] as const,
  );
  return {
    ...Object.fromEntries(sources),
    ...launcherLuaFiles((path) => readFileSync(join(root, '..', path), 'utf8')),
  };
}
