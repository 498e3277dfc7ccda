// Bridges the lag of a watch cache, like the expectations of a Kubernetes controller: remembers objects that the API
// server has confirmed but that the cache does not have yet.
import { Listeners } from '#core/base/listeners.ts';
import { isLaterVersion, keyOf, type KubeObject } from './object.ts';
import type { ObjectStore } from './object-store.ts';

/**
 * Objects that are known to exist, until a watch or list has reached their resourceVersion. From then on the cache is
 * authoritative, even if they were deleted before it saw them.
 */
export class ExpectedObjects<T extends KubeObject> {
  readonly #store: Pick<ObjectStore<T>, 'get'>;
  /** The latest resourceVersion that the cache has reached, by namespace. The key undefined means all namespaces. */
  readonly #observedVersions = new Map<string | undefined, string | undefined>();
  readonly #objects = new Set<T>();
  readonly #listeners = new Listeners<[deleted: T]>();

  constructor(store: Pick<ObjectStore<T>, 'get'>) {
    this.#store = store;
  }

  /** Remembers an object that the API server has just returned, for example because we created it. */
  add(object: T): void {
    if (this.#isStored(object)) return;
    this.#objects.add(object);
    this.#settle(object);
  }

  /** Returns the expected objects that the cache does not have yet, without duplicates. */
  list(): T[] {
    const unknown = [...this.#objects].filter((object) => !this.#isStored(object));
    return [...new Map(unknown.map((object) => [object.metadata.uid, object])).values()];
  }

  /**
   * Subscribes to expected objects that turn out to be deleted, for which a relist reports no change. Returns a
   * function that unsubscribes.
   */
  subscribe(listener: (deleted: T) => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Records that the watch or list of one namespace, or of all, has reached this resourceVersion. */
  reached(namespace: string | undefined, version: string | undefined): void {
    this.#observedVersions.set(namespace, version);
    for (const object of this.#objects) this.#settle(object);
  }

  /** Whether the cache has every change of a namespace up to this resourceVersion. */
  hasReached(namespace: string | undefined, version: string | undefined): boolean {
    return !isLaterVersion(version, this.#observedVersions.get(namespace) ?? this.#observedVersions.get(undefined));
  }

  #settle(object: T): void {
    if (!this.hasReached(object.metadata.namespace, object.metadata.resourceVersion)) return;
    this.#objects.delete(object);
    if (!this.#isStored(object)) this.#listeners.notify(object);
  }

  #isStored(object: T): boolean {
    return this.#store.get(keyOf(object))?.metadata.uid === object.metadata.uid;
  }
}
