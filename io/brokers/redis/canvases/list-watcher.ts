// Notifies the operator when a Redis list has a message, without removing the message. It uses a blocking command, so
// each list needs its own client.
import type { Redis } from 'ioredis';

/** Shorter than the time after which a client treats an unresponsive server as dead. */
const BLOCK_SECONDS = 10;

export class ListWatcher {
  readonly #open: () => Redis;
  readonly #clients = new Map<string, Redis>();
  readonly #waiting = new Set<string>();

  constructor(open: () => Redis) {
    this.#open = open;
  }

  /** Calls `wake` once, when the list has a message or after some seconds. It is not called after a failure. */
  watch(list: string, wake: () => void): void {
    if (this.#waiting.has(list)) return;
    const client = this.#clients.get(list) ?? this.#open();
    this.#clients.set(list, client);
    this.#waiting.add(list);
    // Moving the oldest message to its own position blocks until there is one, and changes nothing.
    client
      .blmoveBuffer(list, list, 'RIGHT', 'RIGHT', BLOCK_SECONDS)
      .finally(() => this.#waiting.delete(list))
      .then(wake, () => undefined);
  }

  close(): void {
    for (const client of this.#clients.values()) client.disconnect();
    this.#clients.clear();
  }
}
