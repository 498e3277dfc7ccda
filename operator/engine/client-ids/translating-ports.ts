// Wraps the engine's result store and broker so that the rest of the engine deals only in its own task ids, which
// encode run, step and attempt. Where a message carries an id that a Celery client chose, the wrappers translate in
// both directions.
import { decodeTaskId } from '#core/base/task-id.ts';
import { isResultCopy } from '#core/celery/results/result-copy.ts';
import { mayHaveEnded } from '#core/celery/results/result-meta.ts';
import type { ResultSubscription, ResultListener, ResultStore } from '#io/results/result-store.ts';
import type { RunBroker, RunPorts } from '../ports/run-ports.ts';
import type { ClientIdRegistry } from './client-id-registry.ts';

/** Returns the ports with client ids translated. */
export function translatingPorts(ports: RunPorts, ids: ClientIdRegistry): RunPorts {
  return { ...ports, results: translatingResults(ports, ids), broker: translatingBroker(ports.broker, ids) };
}

function translatingResults(ports: RunPorts, ids: ClientIdRegistry): ResultStore {
  const { results } = ports;
  return {
    store: (writes) => results.store(writes),
    forget: (encodedIds, options) => results.forget(encodedIds, options),
    read: (encodedIds) =>
      underEitherId(encodedIds, ids, {
        read: async (part) => (await results.read(part)).map((text) => (text && isResultCopy(text) ? undefined : text)),
        headOf: (text) => text,
      }),
    // No translation is needed: workers name the step by its encoded id there.
    openParts: async (encodedIds) => (await results.openParts?.(encodedIds)) ?? [],
    preview: (encodedIds) =>
      underEitherId(encodedIds, ids, { read: (part) => results.preview(part), headOf: ({ head }) => head }),
    subscribe: (listener) => subscribeTranslating(listener, ports, ids),
  };
}

interface ResultReader<Found> {
  readonly read: (ids: readonly string[]) => Promise<readonly (Found | undefined)[]>;
  readonly headOf: (found: Found) => string;
}

/**
 * Looks up results by encoded id, and falls back to the client id. Workers of pools store a result under both ids, and
 * no client can `forget()` the encoded one. Other workers know only the client id.
 */
function underEitherId<Found>(
  encodedIds: readonly string[],
  ids: ClientIdRegistry,
  { read, headOf }: ResultReader<Found>,
): Promise<readonly (Found | undefined)[]> {
  if (ids.isEmpty) return read(encodedIds);
  return read(encodedIds).then(async (byEncodedId) => {
    const open = encodedIds.flatMap((id, at) => {
      const clientId = ids.clientIdOf(id);
      const found = byEncodedId[at];
      return clientId === undefined || (found !== undefined && mayHaveEnded(headOf(found))) ? [] : [{ at, clientId }];
    });
    const others = open.length === 0 ? [] : await read(open.map(({ clientId }) => clientId));
    const all = [...byEncodedId];
    open.forEach(({ at }, index) => (all[at] = others[index] ?? all[at]));
    return all;
  });
}

/** How often the engine checks whether it still needs to subscribe to all results. */
const narrowAfterMs = 60_000;

/**
 * Subscribes to results. A client id may be any string, so while one is in use the subscription covers all results,
 * including those of plain tasks.
 */
function subscribeTranslating(
  listener: ResultListener,
  { results, clock }: RunPorts,
  ids: ClientIdRegistry,
): ResultSubscription {
  const translating: ResultListener = {
    missed: () => listener.missed(),
    onResult: (id, text) => {
      const encodedId = ids.encodedIdOf(id);
      if (encodedId === undefined ? !isWide || decodeTaskId(id) !== undefined : !isResultCopy(text))
        listener.onResult(encodedId ?? id, text);
    },
  };
  let isWide = false;
  let current = results.subscribe(translating);
  let stopWaiting = (): void => undefined;
  // A new subscription starts by calling `missed`, so no result is lost in between.
  const change = (toWide: boolean): void => {
    current.close();
    isWide = toWide;
    current = results.subscribe(translating, toWide ? { ids: ['*'] } : {});
  };
  const narrowLater = (): void => {
    stopWaiting = clock.after(narrowAfterMs, () => (ids.isEmpty ? change(false) : narrowLater()));
  };
  ids.onFirst = () => {
    stopWaiting();
    if (!isWide) change(true);
    narrowLater();
  };
  return {
    close: () => {
      ids.onFirst = () => undefined;
      stopWaiting();
      current.close();
    },
  };
}

function translatingBroker(broker: RunBroker, ids: ClientIdRegistry): RunBroker {
  const onWire = (id: string): string => ids.clientIdOf(id) ?? id;
  /**
   * Adds the client ids. A revoke names the encoded id beside the client id, which is how the operator and the launcher
   * distinguish it from a client's revoke; that one also stops later attempts. Pairs come first, so that no request is
   * split within a pair.
   */
  const withBoth = (encodedIds: ReadonlySet<string>): ReadonlySet<string> =>
    new Set([...[...encodedIds].flatMap((id) => (onWire(id) === id ? [] : [onWire(id), id])), ...encodedIds]);
  const among = async (encodedIds: ReadonlySet<string>, found: Promise<ReadonlySet<string>>) => {
    const pairs = [...encodedIds].map((id) => [id, onWire(id)] as const);
    const all = await found;
    return new Set(pairs.filter(([, wireId]) => all.has(wireId)).map(([id]) => id));
  };
  return {
    publish: (entries) => broker.publish(entries),
    subscribeToShutdowns: (listener) => broker.subscribeToShutdowns(listener),
    find: (queue, encodedIds) =>
      ids.isEmpty
        ? broker.find(queue, encodedIds)
        : among(encodedIds, broker.find(queue, new Set([...encodedIds].map(onWire)))),
    withdraw: (queue, encodedIds) =>
      ids.isEmpty
        ? broker.withdraw(queue, encodedIds)
        : among(encodedIds, broker.withdraw(queue, withBoth(encodedIds))),
    setAside: async (queue, encodedIds, forMs) => broker.setAside?.(queue, new Set([...encodedIds].map(onWire)), forMs),
    setKillTimes: async (request) => broker.setKillTimes?.(request),
    revoke: (encodedIds) => broker.revoke(ids.isEmpty ? encodedIds : withBoth(encodedIds)),
    queryWorkers: (encodedIds) => {
      if (ids.isEmpty) return broker.queryWorkers(encodedIds);
      const byWireId = new Map([...encodedIds].map((id) => [onWire(id), id]));
      return broker.queryWorkers(new Set(byWireId.keys())).then((census) => ({
        ...census,
        holders: new Map([...census.holders].map(([id, nodename]) => [byWireId.get(id) ?? id, nodename])),
      }));
    },
  };
}
