import type { KubeObject } from '#io/kube/object.ts';
import { ObjectStore, type Change } from '#io/kube/object-store.ts';
import { keyOf } from '#io/kube/object.ts';

/**
 * Replaces a reflector (a watch cache) for Kubernetes objects that rarely change. It watches no API server: the
 * simulation puts changes into it directly, after a delay.
 */
export class FakeWatchCache<T extends KubeObject> {
  readonly #store: ObjectStore<T>;
  readonly #listeners = new Set<(change: Change<T>) => void>();
  readonly #listenersToAll = new Set<(change: Change<T>) => void>();
  #isInScope: (namespace: string) => boolean = () => true;

  constructor(indexKeysOf: (object: T) => readonly string[]) {
    this.#store = new ObjectStore(indexKeysOf);
  }

  list(): T[] {
    return this.#store.list();
  }

  get(key: string): T | undefined {
    return this.#store.get(key);
  }

  group(indexKey: string): T[] {
    return this.#store.group(indexKey);
  }

  subscribe(listener: (change: Change<T>) => void): () => void {
    this.#listeners.add(listener);
    for (const object of this.list())
      if (this.#isInScope(namespaceOf(object))) listener({ key: keyOf(object), object });
    return () => this.#listeners.delete(listener);
  }

  limitListeners(isInScope: (namespace: string) => boolean): void {
    this.#isInScope = isInScope;
  }

  subscribeToAll(listener: (change: Change<T>) => void): void {
    this.#listenersToAll.add(listener);
    for (const object of this.list()) listener({ key: keyOf(object), object });
  }

  replay(namespaces: ReadonlySet<string>): void {
    for (const object of this.list().filter((each) => namespaces.has(namespaceOf(each))))
      for (const listener of this.#listeners) listener({ key: keyOf(object), object });
  }

  put(object: T): void {
    const listeners = [...this.#listenersToAll, ...(this.#isInScope(namespaceOf(object)) ? this.#listeners : [])];
    for (const change of this.#store.put(object)) for (const listener of listeners) listener(change);
  }
}

function namespaceOf({ metadata }: KubeObject): string {
  return metadata.namespace ?? '';
}
