import { describeAmqpFailure, type AmqpFailure } from '#io/brokers/rabbitmq/amqp/amqp-failure.ts';
import { closeAmqp } from '#io/brokers/rabbitmq/amqp/close-amqp.ts';
import { dial, type DialOptions } from '#io/brokers/rabbitmq/amqp/dial.ts';

/**
 * Opens and closes one connection to RabbitMQ. Resolves to what is wrong with the server, the account or the virtual
 * host, or to undefined on success.
 */
export async function probeAmqp(options: DialOptions): Promise<AmqpFailure | undefined> {
  try {
    const model = await dial(options, 'looks whether it may connect');
    model.on('error', () => undefined);
    await closeAmqp(model);
    return undefined;
  } catch (error) {
    return describeAmqpFailure(options.address, error);
  }
}
