// Notifies the client through Redis pub/sub when a result is stored, so that `AsyncResult.get` does not depend on
// polling.
import type { Redis } from 'ioredis';
import { CallBatcher } from '#io/redis/call-batcher.ts';

/** The subscriptions for any number of task ids, over one connection. */
export class ResultSubscriptions {
  readonly #open: () => Redis;
  readonly #listeners = new Map<string, Set<() => void>>();
  /** The channels that have gained or lost listeners, batched. */
  readonly #changes = new CallBatcher((channels) => this.#syncSubscriptions(channels));
  #subscriber: Redis | undefined;

  constructor(open: () => Redis) {
    this.#open = open;
  }

  /** The channel of a result has the same name as its key. Returns a function that unsubscribes. */
  listen(channel: string, changed: () => void): () => void {
    this.#subscriber ??= this.#openSubscriber();
    const listeners = this.#listeners.get(channel) ?? new Set();
    this.#listeners.set(channel, listeners.add(changed));
    this.#changes.add(channel);
    return () => {
      listeners.delete(changed);
      if (listeners.size > 0) return;
      this.#listeners.delete(channel);
      this.#changes.add(channel);
    };
  }

  close(): void {
    this.#subscriber?.disconnect();
    for (const channel of this.#listeners.keys()) this.#notify(channel);
  }

  #openSubscriber(): Redis {
    const subscriber = this.#open();
    subscriber.on('messageBuffer', (channel: Buffer) => this.#notify(channel.toString()));
    subscriber.on('ready', () => {
      for (const channel of this.#listeners.keys()) this.#changes.add(channel);
    });
    return subscriber;
  }

  /**
   * A result may be stored just before the subscription is active, so listeners are notified once it is. Without a
   * subscription, they poll.
   */
  async #syncSubscriptions(channels: readonly string[]): Promise<void> {
    const subscriber = this.#subscriber;
    if (subscriber?.status !== 'ready') return;
    const added = channels.filter((channel) => this.#listeners.has(channel));
    const removed = channels.filter((channel) => !this.#listeners.has(channel));
    if (removed.length > 0) subscriber.unsubscribe(...removed).catch(() => undefined);
    if (added.length === 0) return;
    await subscriber.subscribe(...added).catch(() => undefined);
    for (const channel of added) this.#notify(channel);
  }

  #notify(channel: string): void {
    for (const changed of this.#listeners.get(channel) ?? []) changed();
  }
}
