const MIN_DELETIONS_BEFORE_COPY = 128;

/**
 * A `Map` for entries that are added and deleted thousands of times a second. In V8, each discarded hash table of a
 * `Map` points to its successor. Once one table is in the old generation, all later tables and their values survive
 * until a full garbage collection. This class avoids that by periodically copying its entries to a new `Map`. An
 * iterator may still yield an entry that was deleted after the iteration began.
 */
export class ChurnMap<Key, Value> {
  #map = new Map<Key, Value>();
  #deletions = 0;

  get size(): number {
    return this.#map.size;
  }

  get(key: Key): Value | undefined {
    return this.#map.get(key);
  }

  has(key: Key): boolean {
    return this.#map.has(key);
  }

  set(key: Key, value: Value): void {
    this.#map.set(key, value);
  }

  delete(key: Key): boolean {
    if (!this.#map.delete(key)) return false;
    this.#deletions += 1;
    if (this.#deletions >= Math.max(MIN_DELETIONS_BEFORE_COPY, this.#map.size * 2)) {
      this.#map = new Map(this.#map);
      this.#deletions = 0;
    }
    return true;
  }

  clear(): void {
    this.#map = new Map();
  }

  keys(): MapIterator<Key> {
    return this.#map.keys();
  }

  values(): MapIterator<Value> {
    return this.#map.values();
  }

  [Symbol.iterator](): MapIterator<[Key, Value]> {
    return this.#map.entries();
  }
}
