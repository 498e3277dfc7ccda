// Implements the operator's ports (run store, results, cache, history and broker) on the fake Redis. Each call goes
// over a link that injects latency and faults, and the oracle observes every change of a run.
import { BrokerUnavailable, type Publication } from '#io/brokers/broker.ts';
import type { TaskHolders } from '#io/brokers/task-holders.ts';
import {
  ResultStoreUnavailable,
  type ResultSubscription,
  type ResultSubscriptionOptions,
  type ResultListener,
  type ResultStore,
} from '#io/results/result-store.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { RunStoreUnavailable, type BeginResponse, type RunKey, type RunStore } from '#io/runs/run-store.ts';
import type { AdvanceResponse, AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import type { RestoreResponse, RestoreRequest } from '#core/runs/workflow/recovery/restore.ts';
import type { RunBroker, RunsCache } from '#operator/engine/ports/run-ports.ts';
import type { TermPorts } from '#operator/term-ports.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Link } from '../kernel/link.ts';
import type { FakeRedis, Publisher } from './fake-redis.ts';
import { publicationOf } from './redis-data.ts';

const methods = Object.getOwnPropertyNames(MemoryRunStore.prototype).filter((name) => name !== 'constructor');

/** The methods of the run store that change nothing, apart from `registered`. */
const readOnlyMethods: ReadonlySet<string> = new Set(['read', 'nowMs', 'revisions', 'permits', 'fences']);

/** Observes every change of the run store, at the server and at the time at which it is made. */
export interface RunStoreObserver {
  onShardTaken(shard: number, fence: number, client: string): void;
  /** Called when an operator has asked for the run of this Workflow, to begin or resume it. */
  onBegan(uid: string, answer: BeginResponse): void;
  /** Called when a run has been restored. `after` is the stored run. */
  onRestored(run: RunKey, request: RestoreRequest, after: StoredRun | undefined): void;
  /** Called before a change. Returns its sequence number. */
  beforeAdvance(): number;
  onAdvanced(change: {
    readonly number: number;
    /** The operator that makes it. */
    readonly client: string;
    readonly run: RunKey;
    readonly request: AdvanceRequest;
    readonly answer: AdvanceResponse;
    readonly before: StoredRun | undefined;
    readonly after: StoredRun | undefined;
  }): void;
}

/** The run store. It forwards every method that the product's in-memory store has. */
export function linkedRunStore(
  redis: FakeRedis,
  link: Link,
  { client, witness }: { readonly client: Actor; readonly witness: RunStoreObserver },
): RunStore {
  const perform = (method: string, args: unknown[]): Promise<unknown> => {
    const operate = (data: FakeRedis['data']): Promise<unknown> =>
      (data.runs as unknown as Record<string, (...args: unknown[]) => Promise<unknown>>)[method]!(...args);
    // It is called for each shard, and its response shares no memory with the store.
    if (method === 'registered') return redis.data.runs.registered(args[0] as number);
    if (method === 'takeShard') return takeShard(...(args as [number, string]));
    if (readOnlyMethods.has(method)) return operate(redis.data).then(detached);
    if (method === 'advance')
      return observedAdvance(redis, args as [RunKey, AdvanceRequest], { operate, witness, client });
    return changed(method, args, redis.change(operate));
  };
  const takeShard = (shard: number, holder: string): Promise<number> => {
    const taking = redis.change(({ runs }) => runs.takeShard(shard, holder));
    void taking.then((fence) => witness.onShardTaken(shard, fence, client.name));
    return taking;
  };
  const changed = async (method: string, args: unknown[], responding: Promise<unknown>): Promise<unknown> => {
    const holding = method === 'restore' ? redis.data.runs.read(args[0] as RunKey) : undefined;
    const [answer, after] = await Promise.all([responding, holding]);
    if (method === 'restore' && (answer as RestoreResponse).ok)
      witness.onRestored(...(args as [RunKey, RestoreRequest]), after);
    if (method === 'begin') witness.onBegan((args[0] as { readonly uid: string }).uid, answer as BeginResponse);
    return detached(answer);
  };
  const store: Record<string, unknown> = { watchServer: (onChanged: () => void) => redis.watch(client, onChanged) };
  for (const method of methods)
    store[method] ??= (...args: unknown[]) => link.call(method, () => perform(method, args));
  return store as unknown as RunStore;
}

async function observedAdvance(
  redis: FakeRedis,
  [run, request]: [RunKey, AdvanceRequest],
  {
    operate,
    witness,
    client,
  }: { operate: (data: FakeRedis['data']) => unknown; witness: RunStoreObserver; client: Actor },
): Promise<unknown> {
  // The store replaces what it changes, so the earlier value stays intact.
  const { runs } = redis.data;
  const number = witness.beforeAdvance();
  const held = runs.read(run);
  const responding = redis.change(operate) as Promise<AdvanceResponse>;
  const holding = runs.read(run);
  const [before, answer, after] = await Promise.all([held, responding, holding]);
  witness.onAdvanced({ number, client: client.name, run, request, answer, before, after });
  return detached(answer);
}

/** Copies a response, so that it shares no bytes with the server's memory. */
function detached(answer: unknown): unknown {
  if (answer === null || typeof answer !== 'object') return answer;
  if ('slots' in answer) return detachedRun(answer as StoredRun);
  return 'stored' in answer ? { ...answer, stored: detachedRun(answer.stored as StoredRun) } : answer;
}

function detachedRun(stored: StoredRun): StoredRun {
  const { head, slots, kept, outbox } = stored;
  return { ...stored, head: { ...head }, slots: slots.slice(), kept: new Map(kept), outbox: [...outbox] };
}

export interface Subscription {
  subscribe(listener: ResultListener, options?: ResultSubscriptionOptions): ResultSubscription;
}

/** The result store, with its pub/sub subscription. */
export function linkedResults(redis: FakeRedis, link: Link, subscription: Subscription): ResultStore {
  return {
    store: (writes) => link.call('store results', () => redis.change(({ results }) => results.store(writes))),
    read: (ids) => link.call('read results', () => redis.data.results.read(ids)),
    preview: (ids) => link.call('glance at results', () => redis.data.results.preview(ids)),
    forget: (ids, options) =>
      link.call('forget results', () => redis.change(({ results }) => results.forget(ids, options))),
    subscribe: (listener, options) => subscription.subscribe(listener, options),
  };
}

/** The task cache. Simulated tasks return no large values. */
export function linkedCache(redis: FakeRedis, link: Link): RunsCache {
  return {
    store: {
      find: (lookups) => link.call('find in cache', () => redis.change(({ cache }) => cache.find(lookups))),
      peek: (lookups) => link.call('peek at cache', () => redis.change(({ cache }) => cache.peek(lookups))),
      put: (entries) =>
        link.call('keep in cache', () =>
          redis.refused === undefined
            ? redis.change(({ cache }) => cache.put(entries))
            : { refused: entries.length, evicted: 0 },
        ),
      dropValues: (folders) =>
        link.call('drop from cache', () => redis.change(({ cache }) => cache.dropValues(folders))),
    },
    hasValue: () => Promise.resolve(true),
  };
}

/** The history of the only namespace. No world has enough runs to reach its limits. */
export function linkedPastRuns(redis: FakeRedis, link: Link): TermPorts['pastRuns'] {
  const timesOf = (shape: string) =>
    [...redis.data.pastRuns.values()].flatMap(({ timed }) => (timed?.shape === shape ? [timed.times] : [])).reverse();
  return {
    add: (_, runs) =>
      link.call('add past run', () => {
        redis.change(({ pastRuns }) => {
          for (const run of runs)
            if (run.keepsRecord !== true || !pastRuns.has(run.summary.uid)) pastRuns.set(run.summary.uid, run);
        });
        return 0;
      }),
    times: (_, shape) => link.call('read past runs', () => timesOf(shape)),
  };
}

/** The workers, as remote control reaches them. */
export interface RemoteControlWorkers {
  readonly revoke: (ids: ReadonlySet<string>) => void;
  readonly ask: (ids: ReadonlySet<string>) => TaskHolders;
}

/** The broker, through which the engine publishes, finds and withdraws messages. */
export function linkedRunBroker(
  redis: FakeRedis,
  link: Link,
  { revoke, ask }: RemoteControlWorkers,
  by: Publisher = 'Engine',
): RunBroker {
  return {
    find: (queue, ids) => link.call('find messages', () => redis.data.broker.find(queue, ids)),
    withdraw: (queue, ids) => link.call('withdraw', () => redis.change(({ broker }) => broker.withdraw(queue, ids))),
    revoke: (ids) => link.call('revoke', () => revoke(ids)),
    queryWorkers: (ids) => link.call('ask', () => ask(ids)),
    // Simulated workers do not announce their shutdown.
    subscribeToShutdowns: () => () => undefined,
    publish: (entries) =>
      link.call('publish', () => {
        const sent = entries.map(({ destination, message }) => publicationOf(destination as Destination, message));
        publishAs(by, redis, sent);
      }),
  };
}

export function publishAs(by: Publisher, redis: FakeRedis, publications: readonly Publication[]): void {
  redis.change(({ broker }) => void broker.publish(publications));
  for (const { text, queue } of publications) redis.onPushed(text, queue, by);
}

export const linkErrors = {
  runs: memoized((why) => new RunStoreUnavailable(why)),
  results: memoized((why) => new ResultStoreUnavailable(why)),
  broker: memoized((why) => new BrokerUnavailable(why)),
} as const;

/**
 * Creates only one error for each reason. Calls for all shards fail together, and each new error would capture a stack
 * trace.
 */
function memoized(make: (why: string) => Error): (why: string) => Error {
  const made = new Map<string, Error>();
  return (why) => made.get(why) ?? made.set(why, make(why)).get(why)!;
}
