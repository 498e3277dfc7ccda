// At-least-once publishing to RabbitMQ, for the operator and workers. The caller repeats `send` until it succeeds, and
// only unconfirmed messages are published again. A message that may already have arrived is marked as redelivered, so
// that workers check it for being a copy.
import { amqpFromText } from '#core/celery/amqp-message.ts';
import { markRequeued } from '#core/celery/redelivery.ts';
import { BrokerUnavailable } from '../broker.ts';
import type { AmqpPublication, AmqpTransport, Fate } from './amqp-transport.ts';

/** A message to publish. `about` is the object that identifies it across repeated calls. */
export interface Outgoing extends AmqpPublication {
  readonly about: object;
}

export interface SenderPorts extends Pick<AmqpTransport, 'publish' | 'prepare'> {
  /** Called whenever a full queue refuses a message. */
  readonly markFull?: (queue: string) => void;
}

/** Remembers across calls which messages RabbitMQ has confirmed, to create as few copies as possible. */
export class SureSender {
  readonly #ports: SenderPorts;
  readonly #sent = new WeakSet();
  readonly #kept = new WeakSet();
  /** Messages that may have arrived. If they are sent again they are marked, so that workers check for a copy. */
  readonly #doubtful = new WeakSet();

  constructor(ports: SenderPorts) {
    this.#ports = ports;
  }

  /**
   * Throws `BrokerUnavailable` unless RabbitMQ has confirmed every message. A repeated call sends only the others. As
   * in Celery, a missing queue is declared. If a queue is full and `retainsIfFull` accepts it, the caller must store
   * the message instead. Returns the `about` of those messages.
   */
  async send(
    messages: readonly Outgoing[],
    keeps: (queue: string) => boolean = () => false,
  ): Promise<ReadonlySet<object>> {
    const unsent = messages.filter(({ about }) => !this.#sent.has(about) && !this.#kept.has(about));
    const fates = await this.#publish(unsent);
    const missing = unsent.filter((each) => fates.get(each) === 'Missing');
    for (const queue of new Set(missing.map(({ queue }) => queue))) await this.#make(queue);
    for (const [message, fate] of await this.#publish(missing)) fates.set(message, fate);
    const full = unsent.filter((each) => fates.get(each) === 'Refused' && isTaskMessage(each));
    for (const { queue, about } of full) {
      this.#ports.markFull?.(queue);
      if (keeps(queue)) this.#kept.add(about);
    }
    for (const [message, fate] of fates)
      if (fate !== 'Taken' && !this.#kept.has(message.about)) throw failureOf(message, fate);
    return new Set(messages.map(({ about }) => about).filter((about) => this.#kept.has(about)));
  }

  async #publish(messages: readonly Outgoing[]): Promise<Map<Outgoing, Fate>> {
    if (messages.length === 0) return new Map();
    const marked = messages.map((each) =>
      this.#doubtful.has(each.about) ? { ...each, text: markRequeued(each.text) ?? each.text } : each,
    );
    const fates = await this.#ports.publish(marked);
    messages.forEach(({ about }, index) => {
      if (fates[index] === 'Taken') this.#sent.add(about);
      if (fates[index] === 'Unknown') this.#doubtful.add(about);
    });
    return new Map(messages.map((each, index) => [each, fates[index] ?? 'Unknown']));
  }

  async #make(queue: string): Promise<void> {
    try {
      await this.#ports.prepare({ queue });
    } catch (error) {
      if (!(error instanceof BrokerUnavailable) || !error.isForbidden) throw error;
      const message = `there is no queue ${queue}, and this account may not make it; make a TaskQueue for it, or allow it to configure the queue`;
      throw new BrokerUnavailable(message, { cause: error, isForbidden: true, isOfOneQueue: true });
    }
  }
}

function failureOf(message: Outgoing, fate: Exclude<Fate, 'Taken'>): BrokerUnavailable {
  const { queue } = message;
  if (fate === 'Unknown') return new BrokerUnavailable('RabbitMQ did not confirm a message in time');
  if (fate === 'Missing')
    return new BrokerUnavailable(`the queue ${queue} is deleted again and again`, { isOfOneQueue: true });
  if (!isTaskMessage(message))
    return new BrokerUnavailable(`a message for the queue ${queue} is no task message`, { isRefusal: true });
  const full = `the queue ${queue} takes no more messages: it is full (x-max-length)`;
  return new BrokerUnavailable(full, { isOfOneQueue: true });
}

function isTaskMessage({ text }: Outgoing): boolean {
  return amqpFromText(text) !== undefined;
}
