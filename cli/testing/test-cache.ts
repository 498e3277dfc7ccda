import { emptyCache } from '../local/local-cache.ts';
import { cacheContents } from './cache-contents.ts';
import type { TestCache } from './tested-run.ts';

/**
 * Creates an empty cache of task results for tests. Pass it as the `cache` option to several workflows, so that later
 * ones reuse the results of earlier ones.
 */
export function newCache(): TestCache {
  const local = emptyCache();
  const cache = {
    get size() {
      return local.entries.size;
    },
  };
  cacheContents.set(cache, local);
  return cache;
}
