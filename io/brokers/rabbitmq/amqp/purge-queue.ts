import { unavailable, isMissing } from './amqp-failure.ts';
import { ReopeningChannel } from './reopening-channel.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

/** Deletes all waiting messages of a RabbitMQ queue. Resolves to their number, or 0 if there is no such queue. */
export async function purgeQueue(connection: ReconnectingConnection, queue: string): Promise<number> {
  const channel = new ReopeningChannel(connection);
  try {
    return (await (await channel.get()).purgeQueue(queue)).messageCount;
  } catch (error) {
    if (isMissing(error)) return 0;
    throw unavailable(connection.address, error);
  } finally {
    await channel.close();
  }
}
