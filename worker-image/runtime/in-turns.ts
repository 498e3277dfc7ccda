/**
 * A queue that groups its items by key and serves the keys round-robin. With a single key it is first in, first out.
 */
export class InTurns<Item> {
  /** The items of each key. The key that is served next comes first. */
  readonly #lines = new Map<string | undefined, Set<Item>>();
  readonly #lineOf: (item: Item) => string | undefined;
  #size = 0;

  constructor(lineOf: (item: Item) => string | undefined) {
    this.#lineOf = lineOf;
  }

  get size(): number {
    return this.#size;
  }

  add(item: Item): void {
    const name = this.#lineOf(item);
    this.#lines.set(name, (this.#lines.get(name) ?? new Set<Item>()).add(item));
    this.#size += 1;
  }

  delete(item: Item): void {
    const name = this.#lineOf(item);
    const line = this.#lines.get(name);
    if (line?.delete(item) === true) this.#size -= 1;
    if (line?.size === 0) this.#lines.delete(name);
  }

  /** All items, in the order in which they are served. */
  list(): readonly Item[] {
    const rounds: Item[][] = [];
    for (const line of this.#lines.values()) [...line].forEach((item, at) => (rounds[at] ??= []).push(item));
    return rounds.flat();
  }

  /** Moves the first key to the back, after it was served. */
  turn(): void {
    const [first] = this.#lines;
    if (first === undefined) return;
    this.#lines.delete(first[0]);
    this.#lines.set(...first);
  }
}
