import { ApiFailure } from '#io/kube/api-failure.ts';

const maxPerUser = 50;
const maxTotal = 2_000;

/**
 * Limits the open change streams and proxied requests, such as logs, of the dashboard's server: for each user, and in
 * total.
 */
export class StreamLimiter {
  readonly #byUser = new Map<string, number>();
  #all = 0;

  /** Acquires a permit, and returns the function that releases it. Throws `TooManyRequests` if a limit is reached. */
  take(user: string): () => void {
    const mine = this.#byUser.get(user) ?? 0;
    if (mine >= maxPerUser || this.#all >= maxTotal) {
      const whose = mine >= maxPerUser ? `${user} has ${mine}` : `there are ${this.#all}`;
      throw new ApiFailure('TooManyRequests', `${whose} open pages and logs, which is the limit: close some`);
    }
    this.#byUser.set(user, mine + 1);
    this.#all += 1;
    return () => {
      const left = (this.#byUser.get(user) ?? 1) - 1;
      if (left === 0) this.#byUser.delete(user);
      else this.#byUser.set(user, left);
      this.#all -= 1;
    };
  }
}
