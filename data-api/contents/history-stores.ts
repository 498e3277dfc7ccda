// Finds the stores in which the data API looks for the history of ended runs: the Redis of each connection that a
// namespace's TaskQueues use, and PostgreSQL if it is configured.
import type { HistoryStore } from '#io/history/history-store.ts';
import type { PostgresHistory } from '#io/history/postgres/postgres-history.ts';
import { redisHistoryStore } from '#io/history/redis/redis-history.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { readNamespaceUid } from '#operator/observed/namespace-uids.ts';
import type { QueueGateway } from './queue-gateway.ts';

/** A store with ended runs of a namespace. */
export interface NamespaceHistoryStore {
  readonly namespace: string;
  /** The name of its connection Secret. Undefined for PostgreSQL. */
  readonly connection: string | undefined;
  readonly store: HistoryStore;
}

export interface HistoryDeps {
  readonly client: KubeClient;
  readonly gateway: Pick<QueueGateway, 'list' | 'visit' | 'mayShow'>;
  /** Set if the chart configures a PostgreSQL. */
  readonly postgres: PostgresHistory | undefined;
}

/**
 * Returns the history stores of a namespace, or of all namespaces. Adds a warning for each connection that does not
 * work.
 */
export async function historyLocationsOf(
  { client, gateway, postgres }: HistoryDeps,
  namespace: string | undefined,
  warnings: string[],
): Promise<readonly NamespaceHistoryStore[]> {
  const queues = await gateway.list(namespace);
  const named = namespace !== undefined && (await gateway.mayShow(namespace)) ? [namespace] : [];
  const namespaces = new Set([...named, ...queues.map(({ metadata }) => metadata.namespace)]);
  const uids = new Map(
    await Promise.all([...namespaces].map(async (home) => [home, await readNamespaceUid(client, home)] as const)),
  );
  const locations = new Map<string, NamespaceHistoryStore>();
  const connections = new Map(queues.map((each) => [`${each.metadata.namespace}/${each.spec.connection}`, each]));
  await gateway.visit([...connections.values()], warnings, ({ connection, namespace: home }) => {
    const { results, settings, resultsRunId } = connection;
    const { resultKeyPrefix: prefix } = settings;
    const store = redisHistoryStore({ client: results, prefix, namespaceUid: uids.get(home) ?? '' });
    // Two connections may refer to the same store.
    const key = JSON.stringify([home, resultsRunId, results.options.db, prefix]);
    locations.set(key, { namespace: home, connection: connection.ref.name, store });
    return Promise.resolve(false);
  });
  const inPostgres = [...uids].flatMap(([home, uid]) =>
    postgres === undefined ? [] : [{ namespace: home, connection: undefined, store: postgres.of(uid) }],
  );
  return [...locations.values(), ...inPostgres];
}
