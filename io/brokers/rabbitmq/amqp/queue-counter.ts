// Counts the waiting messages and the consumers of RabbitMQ queues with passive declarations. From RabbitMQ 4.2.6 on,
// those need a permission on the queue's name, even if there is no such queue.
import type { Channel } from 'amqplib';
import { chunksOf } from '#core/base/chunks.ts';
import { queueOutageText, type QueueOutage } from '#core/reports/why/queues/unavailable-queue.ts';
import { watchSilence } from '../../../silence-watch.ts';
import { BrokerUnavailable } from '../../broker.ts';
import { isForbidden, isMissing, isNodeAway, unavailable } from './amqp-failure.ts';
import { ReopeningChannel } from './reopening-channel.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

/** RabbitMQ holds a request for a queue of a dead node for a minute, and with it the request's channel. */
const COUNT_TIMEOUT_MS = 2_000;
/** The queues after an overdue one are divided among this many channels, because its node may have many of them. */
const CHANNELS_AFTER_TIMEOUT = 8;

export interface QueueCounts {
  /** The number of messages that are ready for delivery. */
  readonly waiting: number;
  /** The number of consumers. */
  readonly listeners: number;
}

/** A queue that does not exist, or that the account may not check, is in neither map. */
export interface QueuesReading {
  readonly counts: ReadonlyMap<string, QueueCounts>;
  readonly outages: ReadonlyMap<string, QueueOutage>;
}

type Reply = { readonly counts: QueueCounts } | { readonly error: unknown } | { readonly outage: QueueOutage };

/** Counts are exact, except that RabbitMQ reports 0 for a quorum queue that is too busy to reply within 250 ms. */
export class QueueCounter {
  /** RabbitMQ also reports 0 for a queue without a majority. Only its management API can tell which those are. */
  withoutMajority: ReadonlySet<string> = new Set();
  readonly #connection: ReconnectingConnection;
  /** The queues whose reply is overdue. They are not asked again until it has arrived. */
  readonly #overdue = new Set<string>();

  constructor(connection: ReconnectingConnection) {
    this.#connection = connection;
  }

  /** Leaves out missing queues. Throws if one of the queues is unavailable, or the account may not check it. */
  async count(queues: readonly string[]): Promise<ReadonlyMap<string, QueueCounts>> {
    const { counts, outages } = await this.#read(queues, isMissing);
    for (const [queue, outage] of outages)
      throw new BrokerUnavailable(queueOutageText(queue, outage), { isOfOneQueue: true });
    return counts;
  }

  /** Throws only if the server fails as a whole. */
  read(queues: readonly string[]): Promise<QueuesReading> {
    return this.#read(queues, (error) => isMissing(error) || isForbidden(error));
  }

  async #read(queues: readonly string[], isLeftOut: (error: unknown) => boolean): Promise<QueuesReading> {
    const counts = new Map<string, QueueCounts>();
    const outages = new Map<string, QueueOutage>();
    const replies = new Map<string, Reply>();
    try {
      await this.#askInTurn([...new Set(queues)], replies);
      for (const [queue, reply] of replies) {
        if ('counts' in reply) counts.set(queue, reply.counts);
        else if ('outage' in reply) outages.set(queue, reply.outage);
        else if (!isLeftOut(reply.error)) throw reply.error;
      }
      return { counts, outages };
    } catch (error) {
      throw unavailable(this.#connection.address, error);
    }
  }

  async #askInTurn(queues: readonly string[], replies: Map<string, Reply>): Promise<void> {
    // Each call has its own channel, because a request that the server refuses fails all others on its channel.
    const channel = new ReopeningChannel(this.#connection);
    let awaited: { readonly queue: string; readonly giveUp: () => void } | undefined;
    const progress = (): string | undefined => awaited && `${awaited.queue} ${this.#connection.downloadProgress}`;
    const stopWatching = watchSilence({ timeoutMs: COUNT_TIMEOUT_MS, progress }, () => awaited?.giveUp());
    try {
      for (const [at, queue] of queues.entries()) {
        if (this.#answerFromMemory(queue, replies)) continue;
        const open = await channel.get();
        const request = ask(open, queue).then((reply) => void replies.set(queue, reply));
        await new Promise<void>((resolve) => {
          awaited = { queue, giveUp: resolve };
          void request.then(resolve);
        });
        awaited = undefined;
        if (replies.has(queue)) continue;
        this.#abandon(queue, open, request);
        replies.set(queue, { outage: 'NodeAway' });
        await this.#askAfterTimeout(queues.slice(at + 1), replies);
        return;
      }
      await channel.close();
    } finally {
      stopWatching();
    }
  }

  #answerFromMemory(queue: string, replies: Map<string, Reply>): boolean {
    if (this.withoutMajority.has(queue)) replies.set(queue, { outage: 'NoMajority' });
    else if (this.#overdue.has(queue)) replies.set(queue, { outage: 'NodeAway' });
    return replies.has(queue);
  }

  /** AMQP cannot cancel a request, so its channel stays open until the reply arrives or the connection ends. */
  #abandon(queue: string, channel: Channel, request: Promise<unknown>): void {
    this.#overdue.add(queue);
    this.#connection.abandon(channel);
    void request.then(() => {
      this.#overdue.delete(queue);
      return channel.close().catch(() => undefined);
    });
  }

  async #askAfterTimeout(queues: readonly string[], replies: Map<string, Reply>): Promise<void> {
    // A server that is silent as a whole opens no channel either, and then the queue is not to blame. If the server has
    // only stalled, the overdue reply arrives meanwhile.
    const probe = new ReopeningChannel(this.#connection);
    await probe.get();
    const parts = chunksOf(queues, Math.ceil(queues.length / CHANNELS_AFTER_TIMEOUT));
    await Promise.all([probe.close(), ...parts.map((part) => this.#askInTurn(part, replies))]);
  }
}

/** After an error the server closes the channel, and the next request opens a new one. */
async function ask(channel: Channel, queue: string): Promise<Reply> {
  try {
    const { messageCount, consumerCount } = await channel.checkQueue(queue);
    return { counts: { waiting: messageCount, listeners: consumerCount } };
  } catch (error) {
    return isNodeAway(error) ? { outage: 'NodeAway' } : { error };
  }
}
