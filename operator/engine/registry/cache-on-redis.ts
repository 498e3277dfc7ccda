// Builds the task result cache (the `cache` option of tasks) on a connection's Redis, for the engine of that
// connection.
import { folderOf } from '#core/celery/values/large-value.ts';
import { RedisCacheStore } from '#io/cache/redis/redis-cache-store.ts';
import type { Config } from '../../config.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { objectStoreOf } from '../../connections/object-store-of.ts';
import type { RunsCache } from '../ports/run-ports.ts';

export type CacheConfig = Pick<Config, 'cacheBounds' | 'identity' | 'identityPlaces'>;

/** The store of the cache entries of the connection's namespace. */
export function cacheStoreOf(connection: OpenConnection, { cacheBounds: bounds }: CacheConfig = {}): RedisCacheStore {
  const { ref, results: client, settings, namespaceUid = '' } = connection;
  const prefix = settings.resultKeyPrefix;
  return new RedisCacheStore({ client, prefix, bounds, namespaceUid: namespaceUid || ref.namespace });
}

/**
 * The cache of a connection's runs. A large value on a volume is assumed to exist, because the operator mounts no
 * volumes.
 */
export function cacheOnRedis(connection: OpenConnection, config: CacheConfig = {}): RunsCache {
  const objects = objectStoreOf(connection, config);
  return {
    store: cacheStoreOf(connection, config),
    bounds: config.cacheBounds,
    hasValue: async (url) => {
      const location = { run: folderOf(url), digest: url.slice(-64) };
      // The connection may have switched to another store since the entry was written.
      if (url !== `${connection.settings.values?.url ?? ''}/${location.run}/${location.digest}`) return false;
      return objects === undefined || objects.has(location);
    },
  };
}
