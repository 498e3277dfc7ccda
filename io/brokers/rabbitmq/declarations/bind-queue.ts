// Binds a RabbitMQ queue to the exchanges of its Celery app. A worker does that whenever it connects, but a pool
// without pods has no worker, and an exchange silently discards a task for which it has no binding.
import type { QueueBinding } from '#core/celery/wire-format.ts';
import type { QueueDeclaration } from '../../operator-broker.ts';
import { isMissing, unavailable } from '../amqp/amqp-failure.ts';
import type { ReconnectingConnection } from '../amqp/reconnecting-connection.ts';
import { ReopeningChannel } from '../amqp/reopening-channel.ts';
import { tableOf } from '../amqp/write-table.ts';
import { bindToDelays } from './prepare-delays.ts';

/** Resolves to the first refusal, after it has tried all bindings. Throws `BrokerUnavailable` for other failures. */
export async function bindQueue(
  connection: ReconnectingConnection,
  { queue, type, bindings = [] }: QueueDeclaration,
): Promise<string | undefined> {
  const channel = new ReopeningChannel(connection);
  const refusalOf = async (binding: QueueBinding): Promise<string | undefined> => {
    try {
      await bind(channel, queue, binding);
      // A client that delays a task for a quorum queue appends the task's routing key, not the queue's name.
      if (type === 'quorum' && binding.declare?.type === 'topic') await bindToDelays(connection, queue, binding.key);
      return undefined;
    } catch (error) {
      const failure = unavailable(connection.address, error);
      if (!failure.isForbidden && !failure.isRefusal) throw failure;
      return `exchange ${binding.exchange}: ${failure.message}`;
    }
  };
  try {
    const refusals: (string | undefined)[] = [];
    for (const binding of bindings) refusals.push(await refusalOf(binding));
    return refusals.find((each) => each !== undefined);
  } finally {
    await channel.close();
  }
}

/** An existing exchange is used as it is. */
async function bind(channel: ReopeningChannel, queue: string, binding: QueueBinding): Promise<void> {
  const { exchange, key, declare } = binding;
  const attempt = async () => (await channel.get()).bindQueue(queue, exchange, key, tableOf(binding.arguments ?? {}));
  try {
    await attempt();
  } catch (error) {
    if (!isMissing(error) || declare === undefined) throw error;
    const { type, durable, autoDelete } = declare;
    const options = { durable, autoDelete, arguments: tableOf(declare.arguments) };
    await (await channel.get()).assertExchange(exchange, type, options);
    await attempt();
  }
}
