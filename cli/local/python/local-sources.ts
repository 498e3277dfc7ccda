import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The text of each file, by its path in a folder on PYTHONPATH. */
export type LocalSources = Readonly<Record<string, string>>;

/** The sources as JSON. Set in a bundle, which has no folder `python/` beside it. */
declare const BUNDLED_LOCAL_SOURCES: string | undefined;

/** Its files stand at the top, beside the packages. */
const commands = 'local_commands/';

/** The Python that runs beside the user's app on this machine. No pod gets it. */
export function localSources(): LocalSources {
  if (typeof BUNDLED_LOCAL_SOURCES === 'string') return JSON.parse(BUNDLED_LOCAL_SOURCES) as LocalSources;
  const root = join(import.meta.dirname, '../../../python');
  const paths = ['arpeggio_celery/', 'arpeggio_launcher/', 'arpeggio_local/', commands].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => folder + path),
  );
  const modules = paths.filter((path) => path.endsWith('.py')).toSorted();
  return Object.fromEntries(
    modules.map((path) => [path.replace(commands, ''), readFileSync(join(root, path), 'utf8')]),
  );
}
