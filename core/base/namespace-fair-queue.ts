// A queue that limits concurrency and serves namespaces round-robin, so that a busy namespace cannot starve the others.
// Used by the controllers' work queue and for requests to the Kubernetes API.

/** Extra permits for namespaces that have nothing running while others hold all regular permits. */
export const sparePermits = 8;

/**
 * Decides which waiting item starts next. Items of one namespace start in order. A namespace with nothing running may
 * use a spare permit, so it never waits for the slow work of another.
 */
export class NamespaceFairQueue<T> {
  readonly #permits: number;
  readonly #maxPerNamespace: number;
  /** Waiting items by namespace, in round-robin order. No set is empty. */
  readonly #waiting = new Map<string, Set<T>>();
  readonly #active = new Map<string, number>();
  #totalActive = 0;

  /** One namespace holds at most `maxPerNamespace` of the permits. */
  constructor(permits: number, maxPerNamespace = permits) {
    this.#permits = permits;
    this.#maxPerNamespace = maxPerNamespace;
  }

  /** An item that is already waiting keeps its position. */
  add(namespace: string, item: T): void {
    this.#waiting.set(namespace, (this.#waiting.get(namespace) ?? new Set<T>()).add(item));
  }

  /** Takes the next item that may begin now. Call `end` with its namespace when its work is done. */
  begin(): T | undefined {
    if (this.#totalActive >= this.#permits + sparePermits) return undefined;
    for (const [namespace, items] of this.#waiting) {
      const active = this.#active.get(namespace) ?? 0;
      if (active >= this.#maxPerNamespace || (active > 0 && this.#totalActive >= this.#permits)) continue;
      const item = items.values().next().value as T;
      items.delete(item);
      this.#waiting.delete(namespace);
      if (items.size > 0) this.#waiting.set(namespace, items);
      this.#active.set(namespace, active + 1);
      this.#totalActive += 1;
      return item;
    }
    return undefined;
  }

  end(namespace: string): void {
    const active = (this.#active.get(namespace) ?? 0) - 1;
    if (active > 0) this.#active.set(namespace, active);
    else this.#active.delete(namespace);
    this.#totalActive -= 1;
  }

  /** Drops the items that wait. */
  clear(): void {
    this.#waiting.clear();
  }
}
