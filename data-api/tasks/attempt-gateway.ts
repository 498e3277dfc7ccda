// The data API's access to recorded task attempts and their statistics, which are stored in the Redis of each
// connection that a namespace's TaskQueues use. It adds warnings if the data has gaps or is stale.
import { recordWarnings, type RecordState } from '#core/tasks/attempts/show/record-warnings.ts';
import { taskSelectionOf, type TaskSelection } from '#core/tasks/attempts/show/task-selection.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { ResultStoreLocation } from '#io/results/redis/browse-results.ts';
import type { OpenConnection } from '#operator/connections/connection-state.ts';
import { readNamespaceUid } from '#operator/observed/namespace-uids.ts';
import type { QueueGateway } from '../contents/queue-gateway.ts';
import type { Selection } from '../contents/served-resource.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { visitResultStores, type VisitOutcome } from './visit-result-stores.ts';

/** One Redis with the attempts of one namespace. */
export interface RecordLocation extends RecordState {
  readonly namespace: string;
  /** The name of the connection Secret. */
  readonly connection: string;
  readonly kept: AttemptStatsStore;
  readonly results: ResultStoreLocation;
}

/** Opens the attempt stores of a namespace. */
export class AttemptGateway {
  readonly #client: KubeClient;
  readonly #gateway: Pick<QueueGateway, 'list' | 'visit' | 'connectDefault'>;

  constructor(client: KubeClient, gateway: Pick<QueueGateway, 'list' | 'visit' | 'connectDefault'>) {
    this.#client = client;
    this.#gateway = gateway;
  }

  async storeOf({ ref, results, settings }: OpenConnection): Promise<AttemptStatsStore> {
    const namespaceUid = (await readNamespaceUid(this.#client, ref.namespace)) || ref.namespace;
    return new AttemptStatsStore({ client: results, prefix: settings.resultKeyPrefix, namespaceUid });
  }

  /** The store of a namespace whose TaskQueues are gone. Undefined if it has none. Throws `ServiceUnavailable`. */
  async remainingStoreOf(namespace: string): Promise<AttemptStatsStore | undefined> {
    if ((await this.#gateway.list(namespace)).length > 0) return undefined;
    const opened = await this.#gateway.connectDefault(namespace);
    if (opened?.ok === false) throw new ApiFailure('ServiceUnavailable', opened.error);
    return opened && this.storeOf(opened.value);
  }

  /** Calls `work` for each store of a namespace, or of all namespaces. `work` may resolve to warnings of its own. */
  visit(
    { namespace, sinceMs }: { readonly namespace: string | undefined; readonly sinceMs?: number | undefined },
    work: (location: RecordLocation) => Promise<readonly string[] | undefined>,
  ): Promise<VisitOutcome> {
    return visitResultStores(this.#gateway, namespace, async (connection, home, inUseSinceMs) => {
      const kept = await this.storeOf(connection);
      const state = await new AttemptEventReader(connection.results, connection.settings.resultKeyPrefix).peek();
      const results = { client: connection.results, prefix: connection.settings.resultKeyPrefix };
      const own = await work({ ...state, namespace: home, connection: connection.ref.name, kept, results });
      return [...recordWarnings(state, { namespace: home, sinceMs, inUseSinceMs, nowMs: Date.now() }), ...(own ?? [])];
    });
  }
}

/** Parses the selectors of a request, or throws `BadRequest`. `known` are the selectable fields of the kind. */
export function parseTaskSelection(
  { labels, fields }: Selection,
  known: readonly string[],
  nowMs: number,
): TaskSelection {
  const parsed = taskSelectionOf([...labels, ...fields], known, nowMs);
  if (parsed.ok) return parsed.value;
  throw new ApiFailure('BadRequest', parsed.error);
}

/**
 * Throws `ServiceUnavailable` instead of returning undefined if a Redis did not respond, because the object may be
 * there.
 */
export function foundOrUnavailable<Item>(item: Item | undefined, { unreachable }: VisitOutcome): Item | undefined {
  if (item === undefined && unreachable !== undefined) throw new ApiFailure('ServiceUnavailable', unreachable);
  return item;
}

/** Returns the fields by which every kind can be selected. */
export function metadataFieldsOf({
  name,
  namespace,
}: {
  readonly name: string;
  readonly namespace: string;
}): Record<string, string> {
  return { 'metadata.name': name, 'metadata.namespace': namespace };
}
