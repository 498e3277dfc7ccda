// An LRU cache with a time to live for each entry. The dashboard's server uses it for the results of token reviews and
// access reviews.

interface Entry<Value> {
  readonly value: Promise<Value>;
  endsAtMs: number;
}

export interface TimedCacheOptions<Value> {
  readonly maxEntries: number;
  /** The time to live of a value. */
  readonly lifeMsOf: (value: Value) => number;
  readonly nowMs: () => number;
}

/**
 * Caches the results of asynchronous lookups. Concurrent lookups of a key share one request, and failures are not
 * cached. When it is full, it evicts the least recently used entry.
 */
export class TimedCache<Value> {
  readonly #options: TimedCacheOptions<Value>;
  readonly #entries = new Map<string, Entry<Value>>();

  constructor(options: TimedCacheOptions<Value>) {
    this.#options = options;
  }

  get(key: string, ask: () => Promise<Value>): Promise<Value> {
    const known = this.#entries.get(key);
    this.#entries.delete(key);
    const entry = known !== undefined && known.endsAtMs > this.#options.nowMs() ? known : this.#ask(key, ask);
    // Reinserting the entry keeps the map in least-recently-used order.
    this.#entries.set(key, entry);
    if (this.#entries.size > this.#options.maxEntries) this.#forgetOldest();
    return entry.value;
  }

  has(key: string): boolean {
    return this.#entries.has(key);
  }

  forget(key: string): void {
    this.#entries.delete(key);
  }

  #ask(key: string, ask: () => Promise<Value>): Entry<Value> {
    const entry: Entry<Value> = { value: ask(), endsAtMs: Infinity };
    entry.value.then(
      (value) => {
        entry.endsAtMs = this.#options.nowMs() + this.#options.lifeMsOf(value);
      },
      () => {
        if (this.#entries.get(key) === entry) this.#entries.delete(key);
      },
    );
    return entry;
  }

  #forgetOldest(): void {
    const [oldest] = this.#entries.keys();
    if (oldest !== undefined) this.#entries.delete(oldest);
  }
}
