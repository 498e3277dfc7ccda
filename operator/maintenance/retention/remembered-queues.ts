// Tracks which queues may still have messages in Redis that wait for their eta or in per-key queues, and persists their
// names in a ConfigMap. The operator may not list Secrets, so without this it could not find a connection whose last
// TaskQueue was deleted while no operator ran.
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject, ObjectName } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { createObject, readObject } from '#io/kube/verbs.ts';
import type { Config } from '../../config.ts';
import type { ConnectionRegistry } from '../../connections/connection-registry.ts';
import { connectionKeyOf, failureOf, type ConnectionRef } from '../../connections/connection-state.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import { queuesOf, wireNameOf } from '../../observed/task-queues.ts';
import type { Partition } from '../../partitions/partition.ts';

interface ConfigMap extends KubeObject {
  /** Maps `<namespace>_<connection>` to the wire names of its queues, one per line. */
  readonly data?: Readonly<Record<string, string>>;
}

type Rows = readonly (readonly [key: string, lines: string])[];

export interface RememberedQueuesDeps {
  readonly partition: Partition;
  readonly client: KubeClient;
  readonly config: Pick<Config, 'namespace' | 'leaseName' | 'watchNamespaces'>;
  readonly connections: Pick<ConnectionRegistry, 'get'>;
  readonly reflectors: Pick<Reflectors, 'taskQueues'>;
}

interface ConnectionQueues {
  readonly ref: ConnectionRef;
  /** Wire names. The caller removes a queue once it has no TaskQueue and no messages. */
  readonly queues: Set<string>;
  /** The queues whose schedule was turned off in this term because they have no TaskQueue. */
  readonly retired: Set<string>;
}

/**
 * The queues of each connection that have a TaskQueue, and those that had one, until their schedule and their per-key
 * queues are empty.
 */
export class RememberedQueues {
  readonly #entries = new Map<string, ConnectionQueues>();
  /** The namespaces that the term has gained since it read the ConfigMap. */
  readonly #gained = new Set<string>();
  /** This operator's part of the ConfigMap. Undefined before the first read, and empty while it is unknown. */
  #stored: string | undefined;

  of(ref: ConnectionRef): ConnectionQueues {
    const entry = this.#entries.get(connectionKeyOf(ref)) ?? { ref, queues: new Set(), retired: new Set() };
    this.#entries.set(connectionKeyOf(ref), entry);
    return entry;
  }

  gain(namespaces: ReadonlySet<string>): void {
    for (const namespace of namespaces) this.#gained.add(namespace);
  }

  /**
   * Loads what earlier operators stored in the ConfigMap, and stores what has changed. All operators use one ConfigMap,
   * and each changes only the keys of its own namespaces.
   */
  async sync(deps: RememberedQueuesDeps, signal: AbortSignal): Promise<void> {
    if (this.#gained.size > 0 || textOf(this.#collectRows(deps)) !== this.#stored)
      await this.#syncConfigMap(deps, signal);
  }

  /**
   * Reads the ConfigMap, and writes it if this operator's part differs. If another operator wrote first, the next call
   * tries again.
   */
  async #syncConfigMap(deps: RememberedQueuesDeps, signal: AbortSignal): Promise<void> {
    const known = await readObject<ConfigMap>(deps.client, resources.configMaps, queuesConfigMapName(deps.config));
    if (signal.aborted) return;
    const stored = Object.entries(known?.data ?? {});
    this.#load(stored, deps);
    const own = this.#collectRows(deps);
    const rows = [...stored.filter(([key]) => !deps.partition.has(refOf(key).namespace)), ...own];
    this.#stored = '';
    if (textOf(rows) === textOf(stored) || (await tryWriteConfigMap(deps, known, rows))) this.#stored = textOf(own);
  }

  /** Loads the rows of the namespaces that this term has not read yet. */
  #load(rows: Rows, { partition, config }: RememberedQueuesDeps): void {
    const isFirst = this.#stored === undefined;
    for (const [key, lines] of rows) {
      const ref = refOf(key);
      if (ref.namespace === '' || ref.name === '' || !(isFirst || this.#gained.has(ref.namespace))) continue;
      if (isWatched(ref.namespace, config)) partition.needs(ref.namespace);
      if (!partition.has(ref.namespace)) continue;
      for (const queue of lines.split('\n')) if (queue !== '') this.of(ref).queues.add(queue);
    }
    this.#gained.clear();
  }

  /** Adds the current TaskQueues, keeps connections without a TaskQueue open, and returns the rows to store. */
  #collectRows({ reflectors, connections, config, partition }: RememberedQueuesDeps): Rows {
    for (const queue of reflectors.taskQueues.list()) {
      const { namespace } = queue.metadata;
      if (partition.has(namespace)) this.of({ namespace, name: queue.spec.connection }).queues.add(wireNameOf(queue));
    }
    for (const { ref, queues } of this.#entries.values()) {
      if (queues.size === 0 || !isWatched(ref.namespace, config) || queuesOf(reflectors, ref).length > 0) continue;
      // Without the connection's Secret, nobody can reach the schedule.
      if (failureOf(connections.get(ref))?.reason === 'ConnectionNotFound') queues.clear();
    }
    return [...this.#entries.values()]
      .filter(({ ref, queues }) => queues.size > 0 && partition.has(ref.namespace))
      .map(({ ref, queues }) => [`${ref.namespace}_${ref.name}`, [...queues].toSorted().join('\n')] as const);
  }
}

function refOf(key: string): ConnectionRef {
  const [namespace = '', name = ''] = key.split('_');
  return { namespace, name };
}

function textOf(rows: Rows): string {
  return JSON.stringify(rows.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

function isWatched(namespace: string, { watchNamespaces }: RememberedQueuesDeps['config']): boolean {
  return watchNamespaces.length === 0 || watchNamespaces.includes(namespace);
}

export function queuesConfigMapName({ namespace, leaseName }: RememberedQueuesDeps['config']): ObjectName {
  return { namespace, name: `${leaseName}-queues` };
}

/** Replaces the known version of the ConfigMap. False if another operator wrote first. */
async function tryWriteConfigMap(
  { client, config }: RememberedQueuesDeps,
  known: ConfigMap | undefined,
  rows: Rows,
): Promise<boolean> {
  const name = queuesConfigMapName(config);
  const object = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: known?.metadata ?? name,
    data: Object.fromEntries(rows),
  };
  try {
    if (known === undefined) await createObject(client, resources.configMaps, object);
    else
      await client.call({ method: 'PUT', path: objectPath(resources.configMaps, name), body: JSON.stringify(object) });
    return true;
  } catch (error) {
    if (isKubeError(error, 'Conflict') || isKubeError(error, 'AlreadyExists')) return false;
    throw error;
  }
}
