// The functions that are called when something happens. Unlike an EventEmitter, it needs no `node:` module, has no
// limit on their number, and returns the function that unsubscribes.

export class Listeners<Args extends unknown[] = []> {
  readonly #all = new Set<(...args: Args) => void>();

  /** Returns the function that removes the listener. */
  add(listener: (...args: Args) => void): () => void {
    this.#all.add(listener);
    return () => this.#all.delete(listener);
  }

  notify(...args: Args): void {
    for (const listener of this.#all) listener(...args);
  }

  clear(): void {
    this.#all.clear();
  }
}
