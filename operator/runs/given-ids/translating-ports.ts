// Wraps the engine's result store and broker so that the rest of the engine deals only in encoded task ids. Where a
// message carries an id that a Celery client chose, the wrappers translate in both directions.
import { decodeTaskId } from '#core/base/task-id.ts';
import { isCopy } from '#core/celery/result-copy.ts';
import { mayHaveEnded } from '#core/celery/result-meta.ts';
import type { Hearing, ResultListener, ResultStore } from '#io/results/result-store.ts';
import type { RunBroker, RunPorts } from '../ports/run-ports.ts';
import type { ClientIdRegistry } from './given-ids.ts';

/** Returns the ports with client ids translated. */
export function translatingPorts(ports: RunPorts, ids: ClientIdRegistry): RunPorts {
  return { ...ports, results: translatingResults(ports, ids), broker: translatingBroker(ports.broker, ids) };
}

function translatingResults(ports: RunPorts, ids: ClientIdRegistry): ResultStore {
  const { results } = ports;
  return {
    store: (writes) => results.store(writes),
    forget: (some, options) => results.forget(some, options),
    read: (some) =>
      underEitherId(some, ids, {
        look: async (part) => (await results.read(part)).map((text) => (text && isCopy(text) ? undefined : text)),
        headOf: (text) => text,
      }),
    // No translation is needed: workers name the step by its encoded id there.
    openParts: async (some) => (await results.openParts?.(some)) ?? [],
    glance: (some) => underEitherId(some, ids, { look: (part) => results.glance(part), headOf: ({ head }) => head }),
    subscribe: (listener) => hearing(listener, ports, ids),
  };
}

interface ResultReader<Found> {
  readonly look: (ids: readonly string[]) => Promise<readonly (Found | undefined)[]>;
  readonly headOf: (found: Found) => string;
}

/**
 * Looks up results by encoded id, and falls back to the client id. Workers of pools store a result under both ids, and
 * no client can `forget()` the encoded one. Other workers know only the client id.
 */
function underEitherId<Found>(
  some: readonly string[],
  ids: ClientIdRegistry,
  { look, headOf }: ResultReader<Found>,
): Promise<readonly (Found | undefined)[]> {
  if (ids.isEmpty) return look(some);
  return look(some).then(async (own) => {
    const open = some.flatMap((id, at) => {
      const [givenId, found] = [ids.clientIdOf(id), own[at]];
      return givenId === undefined || (found !== undefined && mayHaveEnded(headOf(found))) ? [] : [{ at, givenId }];
    });
    const others = open.length === 0 ? [] : await look(open.map(({ givenId }) => givenId));
    const all = [...own];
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
function hearing(listener: ResultListener, { results, clock }: RunPorts, ids: ClientIdRegistry): Hearing {
  const translating: ResultListener = {
    missed: () => listener.missed(),
    onResult: (id, text) => {
      const encodedId = ids.encodedIdOf(id);
      if (encodedId === undefined ? !isWide || decodeTaskId(id) !== undefined : !isCopy(text))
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
  const withBoth = (some: ReadonlySet<string>): ReadonlySet<string> =>
    new Set([...[...some].flatMap((id) => (onWire(id) === id ? [] : [onWire(id), id])), ...some]);
  const among = async (some: ReadonlySet<string>, found: Promise<ReadonlySet<string>>) => {
    const asked = [...some].map((id) => [id, onWire(id)] as const);
    const all = await found;
    return new Set(asked.filter(([, wireId]) => all.has(wireId)).map(([id]) => id));
  };
  return {
    publish: (entries) => broker.publish(entries),
    subscribeToShutdowns: (listener) => broker.subscribeToShutdowns(listener),
    find: (queue, some) =>
      ids.isEmpty ? broker.find(queue, some) : among(some, broker.find(queue, new Set([...some].map(onWire)))),
    withdraw: (queue, some) =>
      ids.isEmpty ? broker.withdraw(queue, some) : among(some, broker.withdraw(queue, withBoth(some))),
    setAside: async (queue, some, forMs) => broker.setAside?.(queue, new Set([...some].map(onWire)), forMs),
    revoke: (some) => broker.revoke(ids.isEmpty ? some : withBoth(some)),
    ask: (some) => {
      if (ids.isEmpty) return broker.ask(some);
      const byWireId = new Map([...some].map((id) => [onWire(id), id]));
      return broker.ask(new Set(byWireId.keys())).then((census) => ({
        ...census,
        holders: new Map([...census.holders].map(([id, nodename]) => [byWireId.get(id) ?? id, nodename])),
      }));
    },
  };
}
