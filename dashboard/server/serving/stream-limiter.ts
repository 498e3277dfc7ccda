import { ApiFailure } from '#io/kube/api-failure.ts';

const maxPerUser = 50;
const maxTotal = 2_000;

/**
 * Limits the open change streams and proxied requests, such as logs, of the dashboard's server: for each user, and in
 * total.
 */
export class StreamLimiter {
  readonly #byUser = new Map<string, number>();
  #total = 0;

  /** Acquires a permit, and returns the function that releases it. Throws `TooManyRequests` if a limit is reached. */
  acquire(user: string): () => void {
    const userCount = this.#byUser.get(user) ?? 0;
    if (userCount >= maxPerUser || this.#total >= maxTotal) {
      const whose = userCount >= maxPerUser ? `${user} has ${userCount}` : `there are ${this.#total}`;
      throw new ApiFailure(
        'TooManyRequests',
        `${whose} open dashboard pages and log streams, which is the limit: close some`,
      );
    }
    this.#byUser.set(user, userCount + 1);
    this.#total += 1;
    return () => {
      const remaining = (this.#byUser.get(user) ?? 1) - 1;
      if (remaining === 0) this.#byUser.delete(user);
      else this.#byUser.set(user, remaining);
      this.#total -= 1;
    };
  }
}
