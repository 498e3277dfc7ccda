// Authentication for the dashboard's server. It validates a request's bearer token with Kubernetes (TokenReview),
// caches the result, and rate-limits unknown tokens for each client address.
import { createHash } from 'node:crypto';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { Caller } from '#io/kube/caller.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { callerOfToken } from '#io/kube/reviews.ts';
import { TtlCache } from './ttl-cache.ts';

/** Maximum number of buckets. Beyond it, buckets that have refilled are evicted, and the oldest ones if necessary. */
const maxBuckets = 10_000;

export interface AuthenticatorOptions {
  readonly client: KubeClient;
  readonly nowMs: () => number;
}

/** The user and token of a request whose token Kubernetes accepts. */
export interface AuthenticatedUser {
  readonly caller: Caller;
  readonly token: string;
}

const validTtlMs = 60_000;
const invalidTtlMs = 5_000;
const maxTokens = 5_000;
const bearerPattern = /^Bearer +([\x21-\x7e]{1,16384})$/i;

/** Identifies the user of a request by the bearer token, which is the only way to authenticate. */
export class Authenticator {
  readonly #client: KubeClient;
  readonly #reviews: TtlCache<Caller | undefined>;
  /**
   * Tokens that were valid before. They bypass the rate limit, so that clients who exhaust it cannot lock out known
   * users.
   */
  readonly #previouslyValid: TtlCache<true>;
  readonly #unknownTokenLimiter: KeyedRateLimiter;

  constructor({ client, nowMs }: AuthenticatorOptions) {
    this.#client = client;
    const ttlMsOf = (caller: Caller | undefined): number => (caller === undefined ? invalidTtlMs : validTtlMs);
    this.#reviews = new TtlCache({ maxEntries: maxTokens, ttlMsOf, nowMs });
    this.#previouslyValid = new TtlCache({ maxEntries: maxTokens, ttlMsOf: () => Infinity, nowMs });
    this.#unknownTokenLimiter = new KeyedRateLimiter({ capacity: 30, perSecond: 2, nowMs });
  }

  /** Throws `ApiFailure` unless the header has a token that Kubernetes accepts. */
  async authenticate(authorization: string | undefined, address: string): Promise<AuthenticatedUser> {
    const token = bearerPattern.exec(authorization ?? '')?.[1];
    if (token === undefined) {
      throw new ApiFailure('Unauthorized', 'sign in with a Kubernetes token: kubectl create token NAME prints one');
    }
    const key = hashOf(token);
    const caller = await this.#reviews.get(key, () => {
      if (!this.#previouslyValid.has(key) && !this.#unknownTokenLimiter.take(address)) {
        const text = 'too many sign-in attempts with new tokens from this address; try again in a few seconds';
        return Promise.reject(new ApiFailure('TooManyRequests', text));
      }
      return this.#review(key, token);
    });
    if (caller === undefined) throw invalidTokenError();
    return { caller, token };
  }

  /** Checks with Kubernetes whether the token is still valid, bypassing the cache. */
  async isTokenStillValid(token: string): Promise<boolean> {
    const key = hashOf(token);
    this.#reviews.invalidate(key);
    return (await this.#reviews.get(key, () => this.#review(key, token))) !== undefined;
  }

  async #review(key: string, token: string): Promise<Caller | undefined> {
    const caller = await callerOfToken(this.#client, token);
    if (caller === undefined) this.#previouslyValid.invalidate(key);
    else void this.#previouslyValid.get(key, () => Promise.resolve(true));
    return caller;
  }
}

function invalidTokenError(): ApiFailure {
  return new ApiFailure(
    'Unauthorized',
    'the cluster does not accept this token, which may have expired: sign in with a new one',
  );
}

/** The caches are keyed by a hash, so that they do not store the token itself. */
function hashOf(token: string): string {
  return createHash('sha256').update(token).digest('base64');
}

interface KeyedRateLimiterOptions {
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

/**
 * A token-bucket rate limiter with one bucket for each key. It limits how many unknown bearer tokens one client address
 * can have reviewed.
 */
class KeyedRateLimiter {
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
