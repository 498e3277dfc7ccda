import { isMissing, unavailable } from './amqp-failure.ts';
import { LiveChannel } from './live-channel.ts';
import type { LiveConnection } from './live-connection.ts';

export interface QueueCounts {
  /** Messages that nobody has taken. */
  readonly waiting: number;
  /** Programs that listen to the queue. */
  readonly listeners: number;
}

/**
 * Counts waiting messages by asking whether the queue exists. The question needs no rights. The answer is exact, except
 * that RabbitMQ says 0 of a quorum queue that is too busy to tell within 250 ms.
 */
export class QueueCounter {
  readonly #connection: LiveConnection;

  constructor(connection: LiveConnection) {
    this.#connection = connection;
  }

  async count(queues: readonly string[]): Promise<ReadonlyMap<string, QueueCounts>> {
    const counts = new Map<string, QueueCounts>();
    // Not shared with other calls: a question that the server refuses ends all others on its channel.
    const channel = new LiveChannel(this.#connection);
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

async function countIn(channel: LiveChannel, queue: string): Promise<QueueCounts | undefined> {
  try {
    const { messageCount, consumerCount } = await (await channel.get()).checkQueue(queue);
    return { waiting: messageCount, listeners: consumerCount };
  } catch (error) {
    // The server has closed the channel; the next question gets a new one.
    if (isMissing(error)) return undefined;
    throw error;
  }
}
