import { isNotPermitted } from '../../redis/not-permitted.ts';

/**
 * A Redis key prefix under which older releases of Celery store their results. The account need not have access to it:
 * after one ACL error it is not tried again.
 */
export class LegacyKeyPrefix {
  readonly keyPrefix: string;
  /**
   * Whether only this connection uses these keys, because they contain the connection's prefix. Otherwise they also
   * hold the results of others.
   */
  readonly isOwn: boolean;
  #isRefused = false;

  constructor(keyPrefix: string, isOwn: boolean) {
    this.keyPrefix = keyPrefix;
    this.isOwn = isOwn;
  }

  /** Returns what `call` returns, or undefined if the account lacks the right. */
  async tryAccess<T>(call: (keyPrefix: string) => Promise<T>): Promise<T | undefined> {
    if (this.#isRefused) return undefined;
    try {
      return await call(this.keyPrefix);
    } catch (error) {
      if (!isNotPermitted((error as Error).cause ?? error)) throw error;
      this.#isRefused = true;
      return undefined;
    }
  }
}
