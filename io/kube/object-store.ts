// The in-memory cache behind a `Reflector`, like client-go's Indexer: Kubernetes objects by key, with one secondary
// index. Each update returns the changes that it caused.
import { isLaterVersion, keyOf, type KubeObject } from './object.ts';

/**
 * A change of one object. Without `object` it was deleted. Without `previous` it is new; it may have the name of a
 * deleted object, but has another uid.
 */
export interface Change<T, Whole = T> {
  readonly key: string;
  readonly object?: T;
  readonly previous?: T;
  /** The deleted object, if `previous` is trimmed and a watch has reported the deletion. */
  readonly whole?: Whole;
}

/**
 * Stores the newest known version of each object. Events and responses can arrive in any order, so an older version
 * never replaces a newer one. An object that was deleted and created again under the same name counts as two objects.
 */
export class ObjectStore<T extends KubeObject> {
  readonly #objects = new Map<string, T>();
  readonly #index = new Map<string, Map<string, T>>();
  readonly #indexKeysOf: (object: T) => readonly string[];

  /** `indexKeysOf` returns the index keys of an object, under which `group` finds it. */
  constructor(indexKeysOf: (object: T) => readonly string[] = () => []) {
    this.#indexKeysOf = indexKeysOf;
  }

  get(key: string): T | undefined {
    return this.#objects.get(key);
  }

  list(): T[] {
    return [...this.#objects.values()];
  }

  get size(): number {
    return this.#objects.size;
  }

  /** Returns the objects that have this index key. */
  group(indexKey: string): T[] {
    return [...(this.#index.get(indexKey)?.values() ?? [])];
  }

  /** Stores an object from a list or watch. Returns no change when the known version is at least as new. */
  put(object: T): Change<T, never>[] {
    const key = keyOf(object);
    const known = this.#objects.get(key);
    if (known !== undefined && isSame(known, object) && !isLater(object, known)) return [];
    if (known !== undefined) this.#delete(key, known);
    this.#objects.set(key, object);
    for (const indexKey of this.#indexKeysOf(object)) this.#groupOf(indexKey).set(key, object);
    if (known === undefined) return [{ key, object }];
    if (isSame(known, object)) return [{ key, object, previous: known }];
    return [
      { key, previous: known },
      { key, object },
    ];
  }

  /**
   * Stores the response to our own write. Does nothing when the object has been reported as deleted in the meantime.
   */
  adopt(object: T): Change<T, never>[] {
    const known = this.#objects.get(keyOf(object));
    return known !== undefined && isSame(known, object) ? this.put(object) : [];
  }

  /** Removes an object after its deletion was reported. Does nothing when a new object already has its name. */
  remove(object: T): Change<T, never>[] {
    const key = keyOf(object);
    const known = this.#objects.get(key);
    if (known === undefined || !isSame(known, object)) return [];
    this.#delete(key, known);
    return [{ key, previous: known }];
  }

  /** Stores a complete list of one namespace, or of all. Removes known objects that are not in the list. */
  replace(objects: readonly T[], namespace?: string): Change<T, never>[] {
    const listed = new Set(objects.map(keyOf));
    const missing = this.list().filter((known) => {
      const isInScope = namespace === undefined || known.metadata.namespace === namespace;
      return isInScope && !listed.has(keyOf(known));
    });
    return [...missing.flatMap((object) => this.remove(object)), ...objects.flatMap((object) => this.put(object))];
  }

  #delete(key: string, known: T): void {
    this.#objects.delete(key);
    for (const indexKey of this.#indexKeysOf(known)) {
      const group = this.#index.get(indexKey);
      group?.delete(key);
      if (group?.size === 0) this.#index.delete(indexKey);
    }
  }

  #groupOf(indexKey: string): Map<string, T> {
    const known = this.#index.get(indexKey);
    if (known !== undefined) return known;
    const group = new Map<string, T>();
    this.#index.set(indexKey, group);
    return group;
  }
}

/** Whether both are the same object. One that was deleted and created again under its name has another uid. */
function isSame(one: KubeObject, other: KubeObject): boolean {
  return one.metadata.uid === other.metadata.uid;
}

function isLater(object: KubeObject, known: KubeObject): boolean {
  return isLaterVersion(object.metadata.resourceVersion, known.metadata.resourceVersion);
}
