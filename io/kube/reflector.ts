// A watch cache for one Kubernetes resource, like an informer in client-go. Controllers read objects from it and
// subscribe to its changes.
import { backoffMs } from '#core/base/backoff.ts';
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import { noTelemetry, type Telemetry } from '#core/reports/telemetry/telemetry.ts';
import { isTrimmed, type Trimmed } from '#core/resources/trimmed.ts';
import { processTimers, abortableSleep } from '../process-timers.ts';
import type { KubeClient } from './client.ts';
import { ExpectedObjects } from './expected-objects.ts';
import { isKubeError } from './kube-error.ts';
import { listObjects, type ListScope, type ObjectList } from './list.ts';
import { keyOf, nameOf, type KubeObject } from './object.ts';
import { type Change, ObjectStore } from './object-store.ts';
import type { Resource } from './resource.ts';
import { WatchLag } from './watch-lag.ts';
import { watchObjects, type WatchEvent } from './watch.ts';
import { WholeObjects, type Trimming } from './whole-objects.ts';

export interface ReflectorOptions<T extends KubeObject, S = never> {
  readonly client: KubeClient;
  readonly scope: Omit<ListScope, 'namespace'>;
  /** The namespaces to watch, each with a watch of its own. Empty means one watch for all namespaces. */
  readonly namespaces: readonly string[];
  readonly log: Log;
  readonly indexKeysOf?: (object: T | S) => readonly string[];
  /**
   * Whether the cluster may lack the resource, or refuse to list it. The cache is then empty and counts as synced,
   * until a retry succeeds.
   */
  readonly isOptional?: boolean;
  /** Transforms an object before it is stored. */
  readonly refine?: (object: T) => T;
  /** Default: all objects are stored whole. */
  readonly trimming?: Trimming<T, S>;
  /**
   * A watch is reopened after this time without any event, because its connection may be dead. That is no failure: the
   * server usually sends a bookmark every minute, but need not. Default: 90 s.
   */
  readonly inactivityMs?: number;
  /** Default: the timers of the process. */
  readonly timers?: Timers;
  /** Default: no metrics are recorded. */
  readonly telemetry?: Telemetry | undefined;
}

const backoff = { baseMs: 100, capMs: 5_000 };
const unavailableRetryMs = 5_000;
/** With shorter pages, one large namespace among many small ones would need too many calls. */
const maxPageShares = 5;

/**
 * Keeps a local copy of all objects of a resource. It reads a paged list, then watches for changes from there, and
 * continues with a new watch wherever the last one ended. It retries every failure forever, and relists only when it
 * cannot continue from its position. Listeners should only record a change, and do the work later. When a listener
 * throws, the error is logged and the other listeners are not affected.
 *
 * `T` is the type of a whole object, and `S` that of a trimmed one.
 */
export class Reflector<T extends KubeObject, S extends KubeObject & Trimmed = never> {
  /** For objects that we have just created. `adopt` would ignore them, because it cannot tell new from deleted. */
  readonly expected: ExpectedObjects<T | S>;
  readonly whole: WholeObjects<T, S>;
  readonly #options: ReflectorOptions<T, S>;
  readonly #timers: Timers;
  readonly #store: ObjectStore<T | S>;
  readonly #lag: WatchLag;
  readonly #listeners = new Set<(change: Change<T | S, T>) => void>();
  readonly #unfilteredListeners = new Set<(change: Change<T | S, T>) => void>();
  #namespaceFilter: ((namespace: string) => boolean) | undefined;
  readonly #unsynced = new Set<string | undefined>();
  readonly #unavailable = new Map<string | undefined, string>();
  readonly #synced = Promise.withResolvers<undefined>();

  constructor(options: ReflectorOptions<T, S>) {
    this.#options = options;
    this.#timers = options.timers ?? processTimers;
    this.#store = new ObjectStore<T | S>(options.indexKeysOf);
    this.expected = new ExpectedObjects(this.#store);
    const { scope, trimming, refine = (object: T): T => object } = options;
    const nowMs = (): number => this.#timers.nowMs();
    this.whole = new WholeObjects({ resource: scope.resource, trimming, refine, reflector: this, nowMs });
    const report = (seconds: number): void => options.telemetry?.watchLagged(options.scope.resource.plural, seconds);
    this.#lag = new WatchLag(nowMs, report);
    options.telemetry?.watchBegan(options.scope.resource.plural);
    for (const namespace of scopesOf(options.namespaces)) this.#unsynced.add(namespace);
  }

  /** `key` is `namespace/name`. */
  get(key: string): T | S | undefined {
    return this.#store.get(key);
  }

  list(): (T | S)[] {
    return this.#store.list();
  }

  /** The objects to which `indexKeysOf` gives this index key. */
  group(indexKey: string): (T | S)[] {
    return this.#store.group(indexKey);
  }

  get size(): number {
    return this.#store.size;
  }

  /**
   * Lists all objects, or those of some namespaces, directly from the API server, for decisions that must not depend on
   * a stale cache. Throws `KubeError`.
   */
  async listUncached(namespaces = this.#options.namespaces): Promise<readonly (T | S)[]> {
    const { client } = this.#options;
    const lists = scopesOf(namespaces).map((namespace) => this.#read(client, namespace));
    return (await Promise.all(lists)).flatMap(({ objects }) => objects);
  }

  /** Resolves once the first list of every namespace is complete. */
  get synced(): Promise<unknown> {
    return this.#synced.promise;
  }

  get isSynced(): boolean {
    return this.#unsynced.size === 0;
  }

  get isOptional(): boolean {
    return this.#options.isOptional === true;
  }

  /** Why an optional resource is unavailable in this namespace, with advice on how to fix that. */
  unavailable(namespace: string): string | undefined {
    return this.#unavailable.get(namespace) ?? this.#unavailable.get(undefined);
  }

  /** Adds a listener and reports all known objects to it at once. The returned function removes the listener. */
  subscribe(listener: (change: Change<T | S, T>) => void): () => void {
    this.#listeners.add(listener);
    this.#notify(this.#filtered(this.list().map(asNew)), listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * From now on, notifies listeners only of objects in the namespaces that the filter accepts. Reads still find all
   * objects.
   */
  limitListeners(isIncluded: (namespace: string) => boolean): void {
    this.#namespaceFilter = isIncluded;
  }

  /** Like `subscribe`, but ignores the namespace filter, and cannot be unsubscribed. */
  subscribeToAll(listener: (change: Change<T | S, T>) => void): void {
    this.#unfilteredListeners.add(listener);
    this.#notify(this.list().map(asNew), listener);
  }

  /** Reports the objects of these namespaces to the listeners as new, for use after the filter has been widened. */
  replay(namespaces: ReadonlySet<string>): void {
    const objects = this.list().filter(({ metadata }) => namespaces.has(metadata.namespace ?? ''));
    for (const listener of this.#listeners) this.#notify(objects.map(asNew), listener);
  }

  /** Stores the response to our own change of a known object, so that the next read of the cache includes it. */
  adopt(object: T | S): void {
    const changes = this.#store.adopt(this.#refined(object));
    this.#lag.wrote(object, changes.length > 0);
    this.#notifyAll(changes);
  }

  /** Runs until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    await Promise.all(scopesOf(this.#options.namespaces).map((namespace) => this.#listAndWatch(namespace, signal)));
  }

  async #listAndWatch(namespace: string | undefined, signal: AbortSignal): Promise<void> {
    const position: Position = { version: undefined, failures: 0 };
    while (true) {
      try {
        position.version ??= await this.#list(namespace, signal);
        await this.#watch(namespace, position, signal);
      } catch (error) {
        if (signal.aborted) return;
        const why = this.isOptional ? whyUnavailable(this.#options.scope.resource, error) : undefined;
        if (why === undefined) await this.#backOff(position, error, signal);
        else await this.#markUnavailable(namespace, { position, why }, signal);
      }
    }
  }

  async #list(namespace: string | undefined, signal: AbortSignal): Promise<string> {
    const list = await this.#read(this.#options.client, namespace, signal);
    this.#notifyAll(this.#store.replace(list.objects, namespace));
    this.#reached(namespace, list.resourceVersion);
    this.#unavailable.delete(namespace);
    this.#markSynced(namespace);
    return list.resourceVersion;
  }

  #markSynced(namespace: string | undefined): void {
    this.#unsynced.delete(namespace);
    if (this.isSynced) this.#synced.resolve(undefined);
  }

  async #markUnavailable(
    namespace: string | undefined,
    { position, why }: { readonly position: Position; readonly why: string },
    signal: AbortSignal,
  ): Promise<void> {
    const { log, scope } = this.#options;
    if (this.#unavailable.get(namespace) !== why)
      log.warn(
        { resource: scope.resource.plural, namespace, why },
        'a Kubernetes resource is unavailable; continuing without it',
      );
    this.#unavailable.set(namespace, why);
    position.version = undefined;
    this.#notifyAll(this.#store.replace([], namespace));
    this.#markSynced(namespace);
    await abortableSleep(this.#timers, unavailableRetryMs, signal).catch(() => undefined);
  }

  /**
   * Follows one watch until it ends. Usually the server ends it after its timeout, and the caller opens the next one at
   * once.
   */
  async #watch(namespace: string | undefined, position: Position, signal: AbortSignal): Promise<void> {
    const { client, inactivityMs = 90_000 } = this.#options;
    const watchdog = startWatchdog(this.#timers, inactivityMs);
    const openedAtMs = this.#timers.nowMs();
    try {
      const events = watchObjects<T>(client, this.#scope(namespace), {
        resourceVersion: position.version ?? '',
        // A random timeout, so that not all watches reconnect to a restarted API server at the same moment.
        timeoutSeconds: 290 + Math.floor(this.#timers.random() * 290),
        signal: AbortSignal.any([signal, watchdog.signal]),
      });
      for await (const event of events) {
        watchdog.reset();
        this.#applyEvent(event, position);
        this.#reached(namespace, position.version);
      }
    } catch (error) {
      if (signal.aborted || !watchdog.signal.aborted) throw error;
    } finally {
      watchdog.stop();
    }
    // Avoids a busy loop when the server closes every watch immediately.
    if (this.#timers.nowMs() - openedAtMs < 1_000)
      await abortableSleep(this.#timers, 200 + this.#timers.random() * 300, signal);
    else position.failures = 0;
  }

  #reached(namespace: string | undefined, version: string | undefined): void {
    this.#lag.reached(namespace, version);
    this.expected.reached(namespace, version);
    this.whole.expire();
  }

  #applyEvent(event: WatchEvent<T>, position: Position): void {
    position.failures = 0;
    switch (event.type) {
      case 'Bookmark':
        position.version = event.resourceVersion;
        return;
      case 'Reported':
        position.version = event.object.metadata.resourceVersion;
        this.#notifyAll(this.#store.put(this.#refined(event.object)));
        return;
      case 'Deleted':
        position.version = event.object.metadata.resourceVersion;
        this.#notifyAll(this.#store.remove(event.object).map((change) => withWhole(change, event.object)));
    }
  }

  async #backOff(position: Position, error: unknown, signal: AbortSignal): Promise<void> {
    const { log, scope, telemetry = noTelemetry } = this.#options;
    position.failures += 1;
    telemetry.watchFailed(scope.resource.plural);
    // A new list is needed when the server no longer has our version, or when a line was unreadable. After any other
    // error the next watch continues from the same version. If that keeps failing, the version itself may be the
    // problem, so a new list is read as well.
    const needsRelist = isKubeError(error, 'Expired') || error instanceof SyntaxError || position.failures > 5;
    if (needsRelist) position.version = undefined;
    const retryAfterMs = isKubeError(error) ? (error.retryAfterMs ?? 0) : 0;
    const waitMs = Math.max(retryAfterMs, backoffMs(backoff, position.failures, this.#timers.random()));
    const fields = { resource: scope.resource.plural, failures: position.failures, waitMs, err: error };
    if (position.failures > 2) log.warn(fields, 'cannot list or watch a Kubernetes resource; retrying');
    else log.debug(fields, 'a watch ended; reopening it');
    await abortableSleep(this.#timers, waitMs, signal).catch(() => undefined);
  }

  #read(client: KubeClient, namespace: string | undefined, signal?: AbortSignal): Promise<ObjectList<T | S>> {
    return listObjects<T, S>(client, this.#scope(namespace), signal, (object) => this.#refined(object));
  }

  #refined(object: T | S): T | S {
    if (isTrimmed(object)) return this.#options.trimming?.trimAgain(object) ?? object;
    return this.whole.trim(this.#options.refine?.(object) ?? object);
  }

  #scope(namespace: string | undefined): ListScope {
    const { scope, namespaces } = this.#options;
    if (namespace === undefined) return scope;
    const { pageSize } = scope.resource;
    if (pageSize === undefined || namespaces.length < 2) return { ...scope, namespace };
    // All namespaces are listed at the same time, so their pages add up in memory.
    const share = Math.ceil(pageSize / Math.min(namespaces.length, maxPageShares));
    return { ...scope, namespace, resource: { ...scope.resource, pageSize: share } };
  }

  #notifyAll(changes: readonly Change<T | S, T>[]): void {
    for (const listener of this.#unfilteredListeners) this.#notify(changes, listener);
    const filtered = this.#filtered(changes);
    for (const listener of this.#listeners) this.#notify(filtered, listener);
    for (const { object, previous } of changes)
      if (object === undefined && previous !== undefined) this.whole.forget(previous);
  }

  #filtered(changes: readonly Change<T | S, T>[]): readonly Change<T | S, T>[] {
    const isIncluded = this.#namespaceFilter;
    return isIncluded === undefined ? changes : changes.filter(({ key }) => isIncluded(nameOf(key).namespace));
  }

  #notify(changes: readonly Change<T | S, T>[], listener: (change: Change<T | S, T>) => void): void {
    for (const change of changes) {
      try {
        listener(change);
      } catch (error) {
        this.#options.log.error({ key: change.key, err: error }, 'a watch event handler failed');
      }
    }
  }
}

/** The version from which the next watch continues, and the number of failures in a row. */
interface Position {
  version: string | undefined;
  failures: number;
}

/** Listeners cannot read a deleted object later. */
function withWhole<T, C extends KubeObject>(deletion: Change<C, never>, whole: T): Change<C, T> {
  return isTrimmed(deletion.previous ?? {}) ? { ...deletion, whole } : deletion;
}

function asNew<T extends KubeObject>(object: T): Change<T, never> {
  return { key: keyOf(object), object };
}

function whyUnavailable({ kind, plural }: Resource, error: unknown): string | undefined {
  if (isKubeError(error, 'NotFound')) return `the cluster has no CRD for ${kind}: apply crds/${plural}.yaml`;
  if (!isKubeError(error, 'Forbidden')) return undefined;
  return (
    `the operator is not permitted to list and watch ${plural}: grant it the RBAC role from this version's Helm ` +
    'chart'
  );
}

function scopesOf(namespaces: readonly string[]): readonly (string | undefined)[] {
  return namespaces.length === 0 ? [undefined] : namespaces;
}

interface Watchdog {
  readonly signal: AbortSignal;
  readonly reset: () => void;
  readonly stop: () => void;
}

/**
 * Starts a watchdog, whose signal aborts when it was not reset for `inactivityMs`. It detects a connection that has
 * died without an error.
 */
function startWatchdog(timers: Timers, inactivityMs: number): Watchdog {
  const controller = new AbortController();
  let resetAtMs = timers.nowMs();
  const check = (): void => {
    const remainingMs = resetAtMs + inactivityMs - timers.nowMs();
    if (remainingMs > 0) stop = timers.after(remainingMs, check);
    else controller.abort(new Error(`the watch received no data for ${String(inactivityMs)} ms`));
  };
  let stop = timers.after(inactivityMs, check);
  return { signal: controller.signal, reset: () => void (resetAtMs = timers.nowMs()), stop: () => stop() };
}
