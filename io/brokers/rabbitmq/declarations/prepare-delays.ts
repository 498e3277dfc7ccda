// Declares the exchanges and queues of Celery's native delayed delivery, which its clients use for a `countdown` or
// `eta` on RabbitMQ quorum queues.
import type { Channel } from 'amqplib';
import { isForbidden, isMissing } from '../amqp/amqp-failure.ts';
import { ReopeningChannel } from '../amqp/reopening-channel.ts';
import type { ReconnectingConnection } from '../amqp/reconnecting-connection.ts';
import { tableOf } from '../amqp/write-table.ts';

/** The exchange that delivers a message when it is due. */
const delivery = 'celery_delayed_delivery';
const HIGHEST_LEVEL = 27;

const levelName = (level: number): string => `celery_delayed_${level}`;

/**
 * Declares the 28 queues in which a message waits 1, 2, 4 … seconds. A client relies on a Celery worker to have
 * declared them, and without them its message is lost. Their arguments must be Celery's, because its workers declare
 * them again. Resolves to false if the account may not declare them.
 */
export async function prepareDelays(connection: ReconnectingConnection): Promise<boolean> {
  const live = new ReopeningChannel(connection);
  try {
    // The delivery exchange is declared last, so if it exists, all others exist.
    if (!(await exists(live))) await makeLevels(await live.get());
    await bindDelivery(await live.get());
    return true;
  } catch (error) {
    if (isForbidden(error)) return false;
    throw error;
  } finally {
    await live.close();
  }
}

async function makeLevels(channel: Channel): Promise<void> {
  for (let level = HIGHEST_LEVEL; level >= 0; level -= 1) {
    const name = levelName(level);
    await channel.assertExchange(name, 'topic', { durable: true });
    await channel.assertQueue(name, { durable: true, arguments: argumentsOf(level) });
    // A message's routing key starts with the bits of its delay, the highest first. Each level matches its own bit.
    const before = '*.'.repeat(HIGHEST_LEVEL - level);
    await channel.bindQueue(name, name, `${before}1.#`);
    if (level < HIGHEST_LEVEL) await channel.bindExchange(name, levelName(level + 1), `${before.slice(2)}0.#`);
  }
  await channel.assertExchange(delivery, 'topic', { durable: true });
}

/** Runs every time, because an earlier attempt may have failed before this step. */
async function bindDelivery(channel: Channel): Promise<void> {
  await channel.bindExchange(delivery, levelName(0), `${'*.'.repeat(HIGHEST_LEVEL)}0.#`);
}

/**
 * Binds a queue to the delivery exchange, if the account may do so. Clients send delayed messages with the queue's name
 * in the routing key.
 */
export async function bindToDelays(
  connection: ReconnectingConnection,
  queue: string,
  key: string = queue,
): Promise<void> {
  const live = new ReopeningChannel(connection);
  try {
    await (await live.get()).bindQueue(queue, delivery, key.startsWith('#') ? key : `#.${key}`);
  } catch (error) {
    // The exchange is missing if the account may not declare it.
    if (!isForbidden(error) && !isMissing(error)) throw error;
  } finally {
    await live.close();
  }
}

function argumentsOf(level: number): Record<string, unknown> {
  return tableOf({
    'x-queue-type': 'quorum',
    'x-overflow': 'reject-publish',
    'x-message-ttl': 2 ** level * 1000,
    'x-dead-letter-exchange': level === 0 ? delivery : levelName(level - 1),
    'x-dead-letter-strategy': 'at-least-once',
  });
}

async function exists(live: ReopeningChannel): Promise<boolean> {
  try {
    await (await live.get()).checkExchange(delivery);
    return true;
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}
