import { isLaterVersion, keyOf, type KubeObject } from './object.ts';
import type { ObjectStore } from './object-store.ts';

/**
 * Objects that are known to exist, until a watch or list has come as far as their version. From then on the local copy
 * is right about them, also if they were deleted before it heard of them.
 */
export class ExpectedObjects<T extends KubeObject> {
  readonly #store: Pick<ObjectStore<T>, 'get'>;
  /** By namespace. Undefined stands for all namespaces. */
  readonly #reached = new Map<string | undefined, string | undefined>();
  readonly #objects = new Set<T>();
  readonly #listeners = new Set<(gone: T) => void>();

  constructor(store: Pick<ObjectStore<T>, 'get'>) {
    this.#store = store;
  }

  /** Remembers an object that the API server has just shown, for example because we created it. */
  add(object: T): void {
    if (this.#isStored(object)) return;
    this.#objects.add(object);
    this.#settle(object);
  }

  /** Those that the local copy does not have yet, each once. */
  list(): T[] {
    const unknown = [...this.#objects].filter((object) => !this.#isStored(object));
    return [...new Map(unknown.map((object) => [object.metadata.uid, object])).values()];
  }

  /** Tells of those that turn out to be gone: a new list reports no change for them. Returns a function that ends this. */
  subscribe(listener: (gone: T) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The watch or list of one namespace, or of all, has come as far as this version. */
  reached(namespace: string | undefined, version: string | undefined): void {
    this.#reached.set(namespace, version);
    for (const object of this.#objects) this.#settle(object);
  }

  #settle(object: T): void {
    const { namespace, resourceVersion } = object.metadata;
    if (isLaterVersion(resourceVersion, this.#reached.get(namespace) ?? this.#reached.get(undefined))) return;
    this.#objects.delete(object);
    if (!this.#isStored(object)) for (const listener of this.#listeners) listener(object);
  }

  #isStored(object: T): boolean {
    return this.#store.get(keyOf(object))?.metadata.uid === object.metadata.uid;
  }
}
