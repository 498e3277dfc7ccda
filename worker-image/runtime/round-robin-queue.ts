/**
 * A queue that groups its items by key and serves the keys round-robin. With a single key it is first in, first out.
 */
export class RoundRobinQueue<Item> {
  /** The items of each key. The key that is served next comes first. */
  readonly #queues = new Map<string | undefined, Set<Item>>();
  readonly #keyOf: (item: Item) => string | undefined;
  #size = 0;

  constructor(keyOf: (item: Item) => string | undefined) {
    this.#keyOf = keyOf;
  }

  get size(): number {
    return this.#size;
  }

  add(item: Item): void {
    const name = this.#keyOf(item);
    this.#queues.set(name, (this.#queues.get(name) ?? new Set<Item>()).add(item));
    this.#size += 1;
  }

  delete(item: Item): void {
    const name = this.#keyOf(item);
    const queue = this.#queues.get(name);
    if (queue?.delete(item) === true) this.#size -= 1;
    if (queue?.size === 0) this.#queues.delete(name);
  }

  /** All items, in the order in which they are served. */
  list(): readonly Item[] {
    const rounds: Item[][] = [];
    for (const queue of this.#queues.values()) [...queue].forEach((item, at) => (rounds[at] ??= []).push(item));
    return rounds.flat();
  }

  /** Moves the first key to the back, after it was served. */
  rotate(): void {
    const [first] = this.#queues;
    if (first === undefined) return;
    this.#queues.delete(first[0]);
    this.#queues.set(...first);
  }
}
