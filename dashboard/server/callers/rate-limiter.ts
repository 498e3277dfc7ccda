// A token-bucket rate limiter with one bucket for each key. The dashboard's server uses it to limit how many unknown
// bearer tokens one client address can have reviewed.

export interface KeyedRateLimiterOptions {
  /** The size of a bucket. A new bucket is full. */
  readonly capacity: number;
  /** The refill rate, in tokens per second. */
  readonly perSecond: number;
  readonly nowMs: () => number;
}

interface Bucket {
  readonly tokens: number;
  readonly atMs: number;
}

/** Maximum number of buckets. Beyond it, buckets that have refilled are evicted, and the oldest ones if necessary. */
const maxBuckets = 10_000;

/** Limits the rate of an operation separately for each key. */
export class KeyedRateLimiter {
  readonly #options: KeyedRateLimiterOptions;
  readonly #buckets = new Map<string, Bucket>();

  constructor(options: KeyedRateLimiterOptions) {
    this.#options = options;
  }

  /** Takes one token from the key's bucket. Returns false if it is empty. */
  take(key: string): boolean {
    const atMs = this.#options.nowMs();
    const available = this.#tokensIn(this.#buckets.get(key), atMs);
    if (available < 1) return false;
    this.#buckets.delete(key);
    this.#buckets.set(key, { tokens: available - 1, atMs });
    if (this.#buckets.size > maxBuckets) this.#evict(atMs);
    return true;
  }

  #tokensIn(bucket: Bucket | undefined, atMs: number): number {
    const { capacity, perSecond } = this.#options;
    if (bucket === undefined) return capacity;
    return Math.min(capacity, bucket.tokens + ((atMs - bucket.atMs) / 1_000) * perSecond);
  }

  #evict(atMs: number): void {
    for (const [key, bucket] of this.#buckets) {
      if (this.#buckets.size <= maxBuckets / 2) return;
      if (this.#tokensIn(bucket, atMs) >= this.#options.capacity || this.#buckets.size > maxBuckets) {
        this.#buckets.delete(key);
      }
    }
  }
}
