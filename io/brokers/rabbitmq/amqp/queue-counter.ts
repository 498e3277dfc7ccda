// Counts the waiting messages and the consumers of RabbitMQ queues with passive declarations, which need no
// permissions.
import { isMissing, unavailable } from './amqp-failure.ts';
import { ReopeningChannel } from './reopening-channel.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

export interface QueueCounts {
  /** The number of messages that are ready for delivery. */
  readonly waiting: number;
  /** The number of consumers. */
  readonly listeners: number;
}

/** Counts are exact, except that RabbitMQ reports 0 for a quorum queue that is too busy to reply within 250 ms. */
export class QueueCounter {
  readonly #connection: ReconnectingConnection;

  constructor(connection: ReconnectingConnection) {
    this.#connection = connection;
  }

  async count(queues: readonly string[]): Promise<ReadonlyMap<string, QueueCounts>> {
    const counts = new Map<string, QueueCounts>();
    // Each call has its own channel, because a request that the server refuses fails all others on its channel.
    const channel = new ReopeningChannel(this.#connection);
    try {
      for (const queue of new Set(queues)) {
        const count = await countIn(channel, queue);
        if (count !== undefined) counts.set(queue, count);
      }
      return counts;
    } catch (error) {
      throw unavailable(this.#connection.address, error);
    } finally {
      await channel.close();
    }
  }
}

async function countIn(channel: ReopeningChannel, queue: string): Promise<QueueCounts | undefined> {
  try {
    const { messageCount, consumerCount } = await (await channel.get()).checkQueue(queue);
    return { waiting: messageCount, listeners: consumerCount };
  } catch (error) {
    // The server has closed the channel. The next request opens a new one.
    if (isMissing(error)) return undefined;
    throw error;
  }
}
