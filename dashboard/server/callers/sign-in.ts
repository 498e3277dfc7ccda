// Authentication for the dashboard's server. It validates a request's bearer token with Kubernetes (TokenReview),
// caches the result, and rate-limits unknown tokens for each client address.
import { createHash } from 'node:crypto';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { Caller } from '#io/kube/caller.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { callerOfToken } from '#io/kube/reviews.ts';
import { Allowance } from './allowance.ts';
import { TimedCache } from './timed-cache.ts';

export interface SignInOptions {
  readonly client: KubeClient;
  readonly nowMs: () => number;
}

/** The user and token of a request whose token Kubernetes accepts. */
export interface SignedIn {
  readonly caller: Caller;
  readonly token: string;
}

const knownMs = 60_000;
const refusedMs = 5_000;
const maxTokens = 5_000;
const bearer = /^Bearer +([\x21-\x7e]{1,16384})$/i;

/** Identifies the user of a request by the bearer token, which is the only way to authenticate. */
export class SignIn {
  readonly #client: KubeClient;
  readonly #reviews: TimedCache<Caller | undefined>;
  /**
   * Tokens that were valid before. They bypass the rate limit, so that clients who exhaust it cannot lock out known
   * users.
   */
  readonly #proven: TimedCache<true>;
  readonly #unknownTokens: Allowance;

  constructor({ client, nowMs }: SignInOptions) {
    this.#client = client;
    const lifeMsOf = (caller: Caller | undefined): number => (caller === undefined ? refusedMs : knownMs);
    this.#reviews = new TimedCache({ maxEntries: maxTokens, lifeMsOf, nowMs });
    this.#proven = new TimedCache({ maxEntries: maxTokens, lifeMsOf: () => Infinity, nowMs });
    this.#unknownTokens = new Allowance({ capacity: 30, perSecond: 2, nowMs });
  }

  /** Throws `ApiFailure` unless the header has a token that Kubernetes accepts. */
  async signIn(authorization: string | undefined, address: string): Promise<SignedIn> {
    const token = bearer.exec(authorization ?? '')?.[1];
    if (token === undefined) {
      throw new ApiFailure('Unauthorized', 'sign in with a token of the cluster: kubectl create token NAME prints one');
    }
    const key = hashOf(token);
    const caller = await this.#reviews.get(key, () => {
      if (!this.#proven.has(key) && !this.#unknownTokens.take(address)) {
        const text = 'too many new tokens came from this address; try again in a few seconds';
        return Promise.reject(new ApiFailure('TooManyRequests', text));
      }
      return this.#review(key, token);
    });
    if (caller === undefined) throw refusal();
    return { caller, token };
  }

  /** Checks with Kubernetes whether the token is still valid, bypassing the cache. */
  async isStillGood(token: string): Promise<boolean> {
    const key = hashOf(token);
    this.#reviews.forget(key);
    return (await this.#reviews.get(key, () => this.#review(key, token))) !== undefined;
  }

  async #review(key: string, token: string): Promise<Caller | undefined> {
    const caller = await callerOfToken(this.#client, token);
    if (caller === undefined) this.#proven.forget(key);
    else void this.#proven.get(key, () => Promise.resolve(true));
    return caller;
  }
}

function refusal(): ApiFailure {
  return new ApiFailure('Unauthorized', 'the cluster does not accept this token, or no longer: sign in with a new one');
}

/** The caches are keyed by a hash, so that they do not store the token itself. */
function hashOf(token: string): string {
  return createHash('sha256').update(token).digest('base64');
}
