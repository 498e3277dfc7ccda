// Loads the Python sources that the operator embeds in the pods of Celery pools, from the bundle or from `python/` in a
// checkout.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launcherLuaFiles } from '#core/celery/launcher-lua-files.ts';

/** The text of each file, by its path below `python/`. */
export type PythonSources = Readonly<Record<string, string>>;

/** The sources as JSON. It is defined only in a bundle, which has no `python/` folder next to it. */
declare const BUNDLED_PYTHON_SOURCES: string | undefined;

/** Returns the modules, sorted by path, and then the launcher's `.lua` files. */
export function pythonSources(): PythonSources {
  if (typeof BUNDLED_PYTHON_SOURCES === 'string') return JSON.parse(BUNDLED_PYTHON_SOURCES) as PythonSources;
  const root = join(import.meta.dirname, '../../../python');
  const paths = ['arpeggio_celery', 'arpeggio_launcher', 'pod_commands'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
  );
  const modules = paths.filter((path) => path.endsWith('.py')).toSorted();
  const sources = Object.fromEntries(modules.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
  return { ...sources, ...launcherLuaFiles((path) => readFileSync(join(root, '..', path), 'utf8')) };
}
