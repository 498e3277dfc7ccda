// An LRU cache with a time to live for each entry. The dashboard's server uses it for the results of token reviews and
// access reviews.

interface Entry<Value> {
  readonly value: Promise<Value>;
  expiresAtMs: number;
}

export interface TtlCacheOptions<Value> {
  readonly maxEntries: number;
  /** The time to live of a value. */
  readonly ttlMsOf: (value: Value) => number;
  readonly nowMs: () => number;
}

/**
 * Caches the results of asynchronous lookups. Concurrent lookups of a key share one request, and failures are not
 * cached. When it is full, it evicts the least recently used entry.
 */
export class TtlCache<Value> {
  readonly #options: TtlCacheOptions<Value>;
  readonly #entries = new Map<string, Entry<Value>>();

  constructor(options: TtlCacheOptions<Value>) {
    this.#options = options;
  }

  get(key: string, load: () => Promise<Value>): Promise<Value> {
    const cached = this.#entries.get(key);
    this.#entries.delete(key);
    const entry = cached !== undefined && cached.expiresAtMs > this.#options.nowMs() ? cached : this.#load(key, load);
    // Reinserting the entry keeps the map in least-recently-used order.
    this.#entries.set(key, entry);
    if (this.#entries.size > this.#options.maxEntries) this.#evictOldest();
    return entry.value;
  }

  has(key: string): boolean {
    return this.#entries.has(key);
  }

  invalidate(key: string): void {
    this.#entries.delete(key);
  }

  #load(key: string, load: () => Promise<Value>): Entry<Value> {
    const entry: Entry<Value> = { value: load(), expiresAtMs: Infinity };
    entry.value.then(
      (value) => {
        entry.expiresAtMs = this.#options.nowMs() + this.#options.ttlMsOf(value);
      },
      () => {
        if (this.#entries.get(key) === entry) this.#entries.delete(key);
      },
    );
    return entry;
  }

  #evictOldest(): void {
    const [oldest] = this.#entries.keys();
    if (oldest !== undefined) this.#entries.delete(oldest);
  }
}
