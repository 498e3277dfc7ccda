// Deletes a RabbitMQ queue once nobody sends to it. RabbitMQ silently drops a message for a missing queue, so an empty
// queue is not enough: its senders may be about to use it again.
import type { ConfirmChannel, ConsumeMessage } from 'amqplib';
import { processTimers } from '../../../process-timers.ts';
import type { IdleCondition } from '../../operator-broker.ts';
import { isMissing, unavailable } from './amqp-failure.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';
import { ReopeningChannel } from './reopening-channel.ts';

/** Bounds what a burst delivers before the channel closes, which requeues it. */
const PREFETCH = 64;

/** Resolves to whether the queue is gone. See `OperatorBroker.deleteIfIdle`. */
export async function deleteIdleQueue(
  connection: ReconnectingConnection,
  queue: string,
  condition: IdleCondition,
): Promise<boolean> {
  const channel = new ReopeningChannel(connection);
  try {
    return await watchAndDelete(await channel.get(), queue, condition);
  } catch (error) {
    if (isMissing(error)) return true;
    throw unavailable(connection.address, error);
  } finally {
    await channel.close();
  }
}

/** Watches as a consumer, because a count would miss each message that the operator fetches between two checks. */
async function watchAndDelete(
  channel: ConfirmChannel,
  queue: string,
  { idleMs, confirm }: IdleCondition,
): Promise<boolean> {
  const { messageCount, consumerCount } = await channel.checkQueue(queue);
  // Another consumer would get messages that this one never sees.
  if (messageCount > 0 || consumerCount > 0) return false;
  const arrived: ConsumeMessage[] = [];
  const isIdle = Promise.withResolvers<boolean>();
  await channel.prefetch(PREFETCH);
  await channel.consume(queue, (message) => {
    if (message !== null) arrived.push(message);
    isIdle.resolve(false);
  });
  const cancelTimer = processTimers.after(idleMs, () => isIdle.resolve(true));
  const mayDelete = (await isIdle.promise.finally(cancelTimer)) && (await confirm());
  if (!mayDelete || arrived.length > 0) return false;
  // Quorum queues do not support `if-empty`. A message that overtakes the deletion is put back instead.
  await channel.deleteQueue(queue);
  return restore(channel, queue, arrived);
}

/** Resolves to true if there was nothing to restore. */
async function restore(channel: ConfirmChannel, queue: string, messages: readonly ConsumeMessage[]): Promise<boolean> {
  if (messages.length === 0) return true;
  await channel.assertQueue(queue, { durable: true });
  for (const { content, properties } of messages) channel.sendToQueue(queue, content, properties);
  await channel.waitForConfirms();
  return false;
}
