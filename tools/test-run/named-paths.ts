// Extracts from a source file the paths that it may depend on, by matching its imports and string literals. `npm test
// -- --changed` builds its dependency graph from them.
import { posix } from 'node:path';

/** The `imports` of package.json. */
const ALIASES: Readonly<Record<string, string>> = { '#worker': 'worker-image' };

/**
 * Type imports are ignored: they do not exist when a test runs, and the static checks, which always run, cover changes
 * to types.
 */
const IMPORT_OF_TYPES = /^(?:import|export) type\b[^;=]*? from '[^']+';/gms;
const COMMENT = /^\s*(?:\/\/|\/?\*).*$/gm;
/** Matches the segments after the folder in `join(ROOT, 'charts', 'arpeggio', name)`. */
const JOINED = /\b(?:join|resolve)\(\s*(?:REPOSITORY|ROOT|root|checkout|import\.meta\.dirname)((?:,\s*'[^'\n]*')+)/g;
/**
 * Matches a string with a dot or a slash, such as `'./queue.ts'` or `'docs/look-up/limits.md'`, or the folder before
 * `${` in a template.
 */
const PATH_LIKE = /'(#?[\w.-]*[./][\w./-]*)'|`([\w./-]+\/)[\w.-]*\$\{/g;

/**
 * Every path of the repository that a source file may refer to: its imports, and the programs, pages and folders that
 * it names in order to start or read them. Many of these paths do not exist, and the caller filters them.
 */
export function pathsNamedIn(file: string, source: string): string[] {
  if (file.endsWith('.py')) return modulesImportedIn(file, source);
  const code = source.replaceAll(IMPORT_OF_TYPES, '').replaceAll(COMMENT, '');
  const joined = [...code.matchAll(JOINED)].map(([, segments = '']) => segments.replaceAll(/[\s']/g, '').slice(1));
  const texts = [...code.replaceAll(JOINED, '').matchAll(PATH_LIKE)].map(([, text, folder]) => text ?? folder ?? '');
  // A string of only dots and slashes is a separator, or the path to the root.
  const named = [...joined.map((segments) => segments.replaceAll(',', '/')), ...texts].filter((text) =>
    /\w/.test(text),
  );
  return [...new Set(named.flatMap((text) => candidatePathsOf(text, posix.dirname(file))))];
}

/** The test apps import the modules next to them. Packages are covered where their folder is named. */
function modulesImportedIn(file: string, source: string): string[] {
  const names = [...source.matchAll(/^\s*(?:from|import) (.*)/gm)].flatMap(([, line = '']) => line.match(/\w+/g) ?? []);
  return names.map((name) => posix.join(posix.dirname(file), `${name}.py`));
}

function candidatePathsOf(text: string, folder: string): string[] {
  if (text.startsWith('/')) return [];
  if (text.startsWith('#')) return [text.replace(/^#\w+/, (alias) => ALIASES[alias] ?? alias.slice(1))];
  const folders = text.startsWith('.') && text.includes('./') ? [folder] : [folder, '.'];
  return folders.map((each) => posix.join(each, text).replace(/\/$/, ''));
}
