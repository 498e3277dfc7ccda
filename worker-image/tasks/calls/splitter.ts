// Decides in which parts a batch runs after a failure. It serves batches of single calls, and a map's batch that runs
// out of GPU memory.

/** Yields the whole batch, and then the parts that replace a failed one, in the order of their items. */
export class Splitter<Item> {
  /** The next part comes last. */
  readonly #parts: (readonly Item[])[];
  /** How many more parts may fail before all items run alone. */
  #failuresLeft: number;

  /** If all items are bad, the failed parts add a quarter to their runs. A small batch can still isolate one bad item. */
  constructor(items: readonly Item[]) {
    this.#parts = [items];
    this.#failuresLeft = Math.max(Math.floor(items.length / 4), Math.ceil(Math.log2(items.length)) + 1);
  }

  *[Symbol.iterator](): Generator<readonly Item[]> {
    for (let part = this.#parts.pop(); part !== undefined; part = this.#parts.pop()) {
      if (this.#failuresLeft > 0 || part.length === 0) yield part;
      else for (const item of part) yield [item];
    }
  }

  /** Replaces a failed part with its halves. */
  halve(part: readonly Item[]): void {
    const middle = Math.ceil(part.length / 2);
    this.#parts.push(part.slice(middle), part.slice(0, middle));
    this.#failuresLeft -= 1;
  }

  /** Lets the items of a failed part, and all later ones, run alone. */
  separate(part: readonly Item[]): void {
    this.#parts.push(part);
    this.#failuresLeft = 0;
  }
}
