// Links the opaque `TestCache` objects of `arpeggio/testing` to the in-memory result caches behind them.
import { emptyCache, type LocalCache } from '../local/local-cache.ts';
import type { TestCache } from './tested-run.ts';

/**
 * This is not in the file of `newCache`, because `LocalCache` refers to Node's types, and the package's type
 * declarations must compile without them.
 */
export const cacheContents = new WeakMap<TestCache, LocalCache>();

/**
 * Returns the cache behind a `TestCache`, or an empty one for undefined. Throws TypeError for an object that `newCache`
 * did not create.
 */
export function contentsOf(cache: TestCache | undefined): LocalCache {
  const local = cache === undefined ? emptyCache() : cacheContents.get(cache);
  if (local === undefined) throw new TypeError('the option "cache" must be an object returned by newCache()');
  return local;
}
