// Holds the set of namespaces that is assigned to this operator replica, and filters watch events down to it. It also
// tracks which namespaces of the whole cluster have objects, and so need an operator.
import { Listeners } from '#core/base/listeners.ts';
import type { Timers } from '#core/base/timers.ts';
import { nameOf, type KubeObject } from '#io/kube/object.ts';
import type { Reflector } from '#io/kube/reflector.ts';
import type { Partition } from './partition.ts';

export type WatchCache = Pick<Reflector<KubeObject>, 'subscribeToAll' | 'limitListeners' | 'replay'>;

/** How long a namespace counts as in use after `needs`. By then its owner has found the work. */
const neededForMs = 60_000;

/** The partition of this process. It lasts through all its terms. */
export class LocalPartition implements Partition {
  readonly #watchCaches: readonly WatchCache[];
  readonly #timers: Timers;
  #namespaces: ReadonlySet<string> = new Set();
  readonly #gainListeners = new Listeners<[namespaces: ReadonlySet<string>]>();
  readonly #useListeners = new Listeners();
  /** The number of objects in each namespace that has any. */
  readonly #objects = new Map<string, number>();
  readonly #neededUntilMs = new Map<string, number>();

  /** From now on, the listeners of these watch caches receive only the events of this partition. */
  constructor(watchCaches: readonly WatchCache[], timers: Timers) {
    this.#watchCaches = watchCaches;
    this.#timers = timers;
    for (const watchCache of watchCaches) {
      watchCache.limitListeners((namespace) => this.has(namespace));
      watchCache.subscribeToAll(({ key, object, previous }) => {
        if (object === undefined || previous === undefined) this.#count(nameOf(key).namespace, object ? 1 : -1);
      });
    }
  }

  get namespaces(): ReadonlySet<string> {
    return this.#namespaces;
  }

  /** The namespaces of the whole cluster that need an operator. */
  get inUse(): ReadonlySet<string> {
    const nowMs = this.#timers.nowMs();
    for (const [namespace, untilMs] of this.#neededUntilMs) if (untilMs < nowMs) this.#neededUntilMs.delete(namespace);
    return new Set([...this.#objects.keys(), ...this.#neededUntilMs.keys()]);
  }

  has(namespace: string): boolean {
    return this.#namespaces.has(namespace);
  }

  onGain(listener: (namespaces: ReadonlySet<string>) => void): () => void {
    return this.#gainListeners.add(listener);
  }

  needs(namespace: string): void {
    this.#neededUntilMs.set(namespace, this.#timers.nowMs() + neededForMs);
  }

  /** Calls `listener` when a namespace gets its first object. Returns a function that unsubscribes. */
  onFirstUse(listener: () => void): () => void {
    return this.#useListeners.add(listener);
  }

  /** Replaces the partition's namespaces, and notifies the running term of those that are new. */
  set(namespaces: readonly string[]): void {
    const gained = new Set(namespaces.filter((namespace) => !this.has(namespace)));
    this.#namespaces = new Set(namespaces);
    if (gained.size === 0) return;
    this.#gainListeners.notify(gained);
    for (const watchCache of this.#watchCaches) watchCache.replay(gained);
  }

  #count(namespace: string, by: number): void {
    const before = this.#objects.get(namespace) ?? 0;
    if (before + by > 0) this.#objects.set(namespace, before + by);
    else this.#objects.delete(namespace);
    if (before === 0) this.#useListeners.notify();
  }
}
