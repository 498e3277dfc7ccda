// Publishes the client's task messages to RabbitMQ with publisher confirms, and broadcasts its revoke commands to
// workers.
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import type { ControlRequest } from '#core/celery/control/control-message.ts';
import type { Publication } from '#io/brokers/broker.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RabbitInspector } from '#io/brokers/rabbitmq/control/rabbit-inspector.ts';

/** A client only broadcasts and expects no replies, so it need not track the workers. */
const noWorkers = {
  ready: () => Promise.resolve(),
  names: () => [],
  markSeen: () => undefined,
  isConnected: () => Promise.resolve(false),
};

/** The client's connection to RabbitMQ. */
export class RabbitSender {
  readonly #transport: AmqpTransport;
  #control: RabbitInspector | undefined;

  constructor(address: AmqpAddress, ca: string | undefined) {
    this.#transport = openAmqp({ address, ca, name: 'arpeggio-client' });
  }

  /** Resolves to false if the queue does not exist. It is not declared, because nothing would consume it. */
  async publish(publication: Publication): Promise<boolean> {
    const [outcome = 'Unknown'] = await this.#transport.publish([publication]);
    if (outcome === 'Unknown') throw new Error('RabbitMQ did not confirm the message in time; it may have arrived');
    if (outcome === 'Refused')
      throw new Error(
        `RabbitMQ refused a message for the queue ${publication.queue}: it is full, or the headers are too long`,
      );
    return outcome === 'Taken';
  }

  broadcast(request: ControlRequest): Promise<void> {
    this.#control ??= new RabbitInspector({ transport: this.#transport, workers: noWorkers });
    return this.#control.broadcast(request);
  }

  async check(): Promise<void> {
    const failure = await this.#transport.findFailure();
    if (failure !== undefined) throw new Error(failure.message);
  }

  async close(): Promise<void> {
    await this.#control?.close();
    await this.#transport.close();
  }
}
