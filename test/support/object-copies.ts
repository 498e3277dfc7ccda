// In-memory fakes of the operator's reflectors (its watch caches of Kubernetes objects), for unit tests. They count the
// objects that they return, so a test can assert that code does not scan the whole cache.
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { ObjectStore, type Change } from '#io/kube/object-store.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { poolGroups, queueGroups } from '#operator/observed/object-groups.ts';

/** A reflector without an API server. `handedOut` counts the objects that `list` and `group` have returned. */
export class CountingReflector<T extends KubeObject> {
  handedOut = 0;
  readonly #store: ObjectStore<T>;
  readonly #listeners = new Set<(change: Change<T>) => void>();

  constructor(indexKeysOf: (object: T) => readonly string[], objects: readonly T[] = []) {
    this.#store = new ObjectStore(indexKeysOf);
    for (const object of objects) this.put(object);
  }

  get(key: string): T | undefined {
    return this.#store.get(key);
  }

  get size(): number {
    return this.#store.size;
  }

  list(): T[] {
    return this.#counted(this.#store.list());
  }

  group(indexKey: string): T[] {
    return this.#counted(this.#store.group(indexKey));
  }

  subscribe(listener: (change: Change<T>) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  put(object: T): void {
    this.#notify(this.#store.put(object));
  }

  remove(object: T): void {
    this.#notify(this.#store.remove(object));
  }

  #notify(changes: readonly Change<T>[]): void {
    for (const change of changes) for (const listener of this.#listeners) listener(change);
  }

  #counted(objects: T[]): T[] {
    this.handedOut += objects.length;
    return objects;
  }
}

/** Fake reflectors of TaskQueues and WorkerPools, with the same indexes as the operator's. */
export function fakeReflectorsOf(queues: readonly TaskQueue[] = [], pools: readonly WorkerPool[] = []) {
  return { taskQueues: new CountingReflector(queueGroups, queues), workerPools: new CountingReflector(poolGroups, pools) };
}
