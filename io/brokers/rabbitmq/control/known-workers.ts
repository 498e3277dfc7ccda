// RabbitMQ does not say how many workers received a remote control command. So the operator remembers the nodenames of
// the workers that it has seen, and expects a reply from each. The names are also stored in Redis. A restarted operator
// could not learn them all again, because a worker that is busy with a long task may not reply at all.
import type { Redis } from 'ioredis';
import { controlExchange } from '#core/celery/control/control-message.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import type { AmqpTransport } from '../amqp/amqp-transport.ts';

/** How often the entry of a live worker is refreshed in Redis, and how long that of an unseen worker is retained. */
const REFRESH_INTERVAL_MS = 3_600_000;
const RETENTION_MS = 7 * 86_400_000;

export interface KnownWorkersOptions {
  readonly transport: Pick<AmqpTransport, 'waiting'>;
  /** The Redis that has the in-flight records. */
  readonly client: Redis;
  readonly keys: BrokerKeys;
}

/** The workers that were seen on one broker. */
export class KnownWorkers {
  readonly #options: KnownWorkersOptions;
  readonly #writtenAtMs = new Map<string, number>();
  #read: Promise<void> | undefined;

  constructor(options: KnownWorkersOptions) {
    this.#options = options;
  }

  names(): readonly string[] {
    return [...this.#writtenAtMs.keys()];
  }

  /** Loads the stored names. If Redis does not reply, the next call tries again. */
  ready(): Promise<void> {
    return (this.#read ??= this.#readAll().catch(() => {
      this.#read = undefined;
    }));
  }

  markSeen(nodename: string): void {
    const nowMs = Date.now();
    if (nowMs - (this.#writtenAtMs.get(nodename) ?? 0) < REFRESH_INTERVAL_MS) return;
    this.#writtenAtMs.set(nodename, nowMs);
    const { client, keys } = this.#options;
    const write = client.multi().zadd(keys.nodes, nowMs, nodename);
    write
      .zremrangebyscore(keys.nodes, 0, nowMs - RETENTION_MS)
      .exec()
      .catch(() => this.#writtenAtMs.set(nodename, 0));
  }

  /** Whether the worker still has its queue for remote control. A worker without one is forgotten. */
  async isConnected(nodename: string): Promise<boolean> {
    const { transport, client, keys } = this.#options;
    const queue = `${nodename}.${controlExchange}`;
    // The queue is exclusive to the worker's connection, so RabbitMQ refuses the check if the queue exists.
    const exists = await transport.waiting([queue]).then(
      (found) => found.has(queue),
      () => true,
    );
    if (exists) return true;
    this.#writtenAtMs.delete(nodename);
    client.zrem(keys.nodes, nodename).catch(() => undefined);
    return false;
  }

  async #readAll(): Promise<void> {
    const { client, keys } = this.#options;
    for (const name of await client.zrange(keys.nodes, '0', '-1'))
      if (!this.#writtenAtMs.has(name)) this.#writtenAtMs.set(name, 0);
  }
}
