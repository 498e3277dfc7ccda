// A token-bucket rate limiter with one bucket for each key. The dashboard's server uses it to limit how many unknown
// bearer tokens one client address can have reviewed.

export interface AllowanceOptions {
  /** The size of a bucket. A new bucket is full. */
  readonly capacity: number;
  /** The refill rate, in tokens per second. */
  readonly perSecond: number;
  readonly nowMs: () => number;
}

interface Account {
  readonly left: number;
  readonly atMs: number;
}

/** Maximum number of buckets. Beyond it, buckets that have refilled are evicted, and the oldest ones if necessary. */
const maxAccounts = 10_000;

/** Limits the rate of an operation separately for each key. */
export class Allowance {
  readonly #options: AllowanceOptions;
  readonly #accounts = new Map<string, Account>();

  constructor(options: AllowanceOptions) {
    this.#options = options;
  }

  /** Takes one token from the key's bucket. Returns false if it is empty. */
  take(key: string): boolean {
    const atMs = this.#options.nowMs();
    const left = this.#leftOf(this.#accounts.get(key), atMs);
    if (left < 1) return false;
    this.#accounts.delete(key);
    this.#accounts.set(key, { left: left - 1, atMs });
    if (this.#accounts.size > maxAccounts) this.#tidy(atMs);
    return true;
  }

  #leftOf(account: Account | undefined, atMs: number): number {
    const { capacity: most, perSecond } = this.#options;
    if (account === undefined) return most;
    return Math.min(most, account.left + ((atMs - account.atMs) / 1_000) * perSecond);
  }

  #tidy(atMs: number): void {
    for (const [key, account] of this.#accounts) {
      if (this.#accounts.size <= maxAccounts / 2) return;
      if (this.#leftOf(account, atMs) >= this.#options.capacity || this.#accounts.size > maxAccounts) {
        this.#accounts.delete(key);
      }
    }
  }
}
