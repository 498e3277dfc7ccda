// The cache of task results for local runs. It is held in memory, and `--cache-file` persists it between runs as a file
// of JSON lines.
import { isUtf8 } from 'node:buffer';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { errorText } from '#core/base/error-text.ts';
import type { CacheEntry } from '#core/tasks/cache/cache-entry.ts';
import { Unusable } from '../exit-code.ts';

/** The cached results that a local run leaves for later runs. */
export interface LocalCache {
  readonly entries: Map<string, CacheEntry>;
  /** Large values, by their paths. */
  readonly values: Map<string, Buffer>;
}

export function emptyCache(): LocalCache {
  return { entries: new Map(), values: new Map() };
}

/** Loads the cache from a file, runs `work`, and saves the cache. Without a file, the cache is discarded afterwards. */
export async function withCacheFile<T>(file: string | undefined, work: (cache: LocalCache) => Promise<T>): Promise<T> {
  if (file === undefined) return work(emptyCache());
  const cache = await readCacheFile(file);
  // Writes the empty cache now, so that an unwritable file is rejected before any task runs.
  if (cache.entries.size === 0) await writeCacheFile(file, cache);
  const outcome = await work(cache);
  await writeCacheFile(file, cache);
  return outcome;
}

const headerLine = '{"arpeggioCache":1}';

/**
 * One line of the file: an entry with its large values. A single JSON document could exceed the maximum string length.
 */
type CacheFileLine = readonly [entry: CacheEntry, values: readonly Value[]];
type Value = readonly [path: string, text: string, encoding?: 'base64'];

/**
 * Reads a cache file. A missing file is an empty cache. Throws `Unusable` for any other content, so that an unrelated
 * file is not overwritten later.
 */
async function readCacheFile(file: string): Promise<LocalCache> {
  const cache = emptyCache();
  try {
    const [first = headerLine, ...lines] = linesOf(await readFile(file));
    if (first !== headerLine) throw new Error('it is not a cache file written by arpeggio run');
    for (const line of lines) {
      const [entry, values] = JSON.parse(line) as CacheFileLine;
      cache.entries.set(entry.key, entry);
      for (const [path, text, encoding] of values) cache.values.set(path, Buffer.from(text, encoding));
    }
  } catch (error) {
    if ((error as { readonly code?: string }).code !== 'ENOENT')
      throw new Unusable(`--cache-file ${file} cannot be read: ${errorText(error)}; name another file, or delete it`);
  }
  return cache;
}

/** Replaces the file atomically, leaving out expired entries. Throws `Unusable`. */
async function writeCacheFile(file: string, { entries, values }: LocalCache): Promise<void> {
  const nowMs = Date.now();
  const byFolder = Map.groupBy(values, ([path]) => path.split('/')[0]);
  function* lines(): Generator<string> {
    yield `${headerLine}\n`;
    for (const entry of [...entries.values()].filter(({ expiresAtMs }) => nowMs < expiresAtMs)) {
      const entryValues = (byFolder.get(entry.folder) ?? []).map(valueInFile);
      // The items of a batch share one large value, which is written with the first of them.
      byFolder.delete(entry.folder);
      yield `${JSON.stringify([entry, entryValues] satisfies CacheFileLine)}\n`;
    }
  }
  const temporaryFile = `${file}.${process.pid}`;
  try {
    await writeFile(temporaryFile, lines());
    await rename(temporaryFile, file);
  } catch (error) {
    throw new Unusable(`--cache-file ${file} cannot be written: ${errorText(error)}`);
  }
}

function valueInFile([path, content]: readonly [string, Buffer]): Value {
  return isUtf8(content) ? [path, content.toString()] : [path, content.toString('base64'), 'base64'];
}

function* linesOf(content: Buffer): Generator<string> {
  for (let at = 0; at < content.length;) {
    const end = content.indexOf('\n', at);
    yield content.toString('utf8', at, end === -1 ? undefined : end);
    at = end === -1 ? content.length : end + 1;
  }
}
