// Serves the CacheEntry resource of the data API (`kubectl get cacheentries`): the cached results of tasks with
// `cache`, read from the Redis of each connection. Deleting an entry invalidates it.
import { cacheEntryColumns, toCacheEntryObject, type CacheEntryObject } from '#core/tasks/cache/cache-entry-object.ts';
import { isSelected } from '#core/queues/contents/selector.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { cacheEntrySchema } from '#core/resources/queue-contents/cache-entry.ts';
import type { RedisCacheStore } from '#io/cache/redis/redis-cache-store.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import { resultsLocationOf } from '#operator/connections/connection-state.ts';
import { cacheStoreOf } from '#operator/engine/registry/cache-on-redis.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { invalidToken } from '../serving/continue-token.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';

/** The approximate maximum page size, which also applies to requests without a limit. */
const MAX_PAGE_SIZE = 10_000;

interface CacheLocation {
  /** `namespace/connection`. Caches are listed in this order. */
  readonly name: string;
  readonly namespace: string;
  readonly store: RedisCacheStore;
}

/** Lists, gets and deletes cache entries. */
export class CacheEntries implements ServedResource<CacheEntryObject> {
  readonly kind = 'CacheEntry';
  readonly plural = 'cacheentries';
  readonly singular = 'cacheentry';
  readonly shortNames = [];
  readonly verbs = ['get', 'list', 'delete', 'deletecollection'] as const;
  readonly schema = toOpenApiSchema(cacheEntrySchema);
  readonly columns = cacheEntryColumns;
  readonly #gateway: QueueGateway;

  constructor(gateway: QueueGateway) {
    this.#gateway = gateway;
  }

  /** The continue token `after` is the name of a cache plus a Redis cursor. */
  async list(selection: Selection): Promise<Page<CacheEntryObject>> {
    const { namespace, limit = MAX_PAGE_SIZE, after = ' 0' } = selection;
    const [, first = '', begin] = /^(\S*) (\d+)$/.exec(after) ?? [];
    if (begin === undefined) throw invalidToken();
    const items: CacheEntryObject[] = [];
    const warnings: string[] = [];
    const locations = await this.#locationsIn(namespace, warnings);
    for (const location of locations.filter(({ name }) => name >= first)) {
      let cursor = location.name === first ? begin : '0';
      do {
        if (items.length >= Math.min(limit, MAX_PAGE_SIZE))
          return { items, warnings, next: `${location.name} ${cursor}` };
        const { entries, next } = await orServiceUnavailable(location.store.page(cursor, Date.now()));
        items.push(
          ...entries.map((entry) => toCacheEntryObject(entry, location.namespace)).filter(isWantedBy(selection)),
        );
        cursor = next;
      } while (cursor !== '0');
    }
    return { items, warnings };
  }

  async get({ namespace, name }: ObjectRef): Promise<CacheEntryObject | undefined> {
    for (const { store } of await this.#locationsIn(namespace, [])) {
      const entry = await orServiceUnavailable(store.get(name, Date.now()));
      if (entry !== undefined) return toCacheEntryObject(entry, namespace);
    }
    return undefined;
  }

  async remove(ref: ObjectRef): Promise<boolean> {
    return (await this.removeAll(ref.namespace, [ref.name])) > 0;
  }

  /** Fails if a connection of the namespace does not work, because its entries would otherwise remain unnoticed. */
  async removeAll(namespace: string, names: readonly string[]): Promise<number> {
    const warnings: string[] = [];
    let dropped = 0;
    for (const { store } of await this.#locationsIn(namespace, warnings))
      dropped += await orServiceUnavailable(store.drop(names));
    if (warnings.length > 0)
      throw new ApiFailure(
        'ServiceUnavailable',
        `the entries could not be deleted from all caches: ${warnings.join('; ')}`,
      );
    return dropped;
  }

  /** Returns the caches of the connections that TaskQueues use. Two connections may share one cache. */
  async #locationsIn(namespace: string | undefined, warnings: string[]): Promise<readonly CacheLocation[]> {
    const queues = await this.#gateway.list(namespace);
    const connections = new Map(queues.map((each) => [`${each.metadata.namespace}/${each.spec.connection}`, each]));
    const locations = new Map<string, CacheLocation>();
    await this.#gateway.visit([...connections.values()], warnings, ({ connection, namespace: home }) => {
      const location = { name: `${home}/${connection.ref.name}`, namespace: home, store: cacheStoreOf(connection) };
      locations.set(`${home} ${resultsLocationOf(connection)}`, location);
      return Promise.resolve(false);
    });
    return [...locations.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
  }
}

function isWantedBy({ labels, fields }: Selection): (entry: CacheEntryObject) => boolean {
  return ({ metadata, task, version, workflow }) => {
    const own = { 'metadata.name': metadata.name, 'metadata.namespace': metadata.namespace, task, version, workflow };
    return isSelected(own, fields) && isSelected(metadata.labels, labels);
  };
}

async function orServiceUnavailable<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    throw error instanceof RunStoreUnavailable ? new ApiFailure('ServiceUnavailable', error.message) : error;
  }
}
