import type { ChannelModel, ConfirmChannel } from 'amqplib';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { processTimers } from '../../process-timers.ts';
import type { Guard } from '../../redis/guarded-connector.ts';
import { isAccountRefused, type ReadAgain } from '../../refused-account.ts';
import type { ServerFailure } from '../../server-failure.ts';
import { dial } from './dial.ts';
import { failureFinder } from './failure-finder.ts';
import { LiveChannel } from './live-channel.ts';
import { LiveConnection } from './live-connection.ts';
import type { QueueWish } from '../operator-broker.ts';
import { compareQueue, prepareQueue } from './prepare-queue.ts';
import { Publisher, type AmqpPublication, type Fate } from './publisher.ts';
import { purgeQueue } from './purge-queue.ts';
import { QueueCounter, type QueueCounts } from './queue-counter.ts';
import { QueueTap, type QueueTapOptions } from './queue-tap.ts';
import { QueuesFeed, type AmqpFeed } from './queues-feed.ts';
import { SingleActiveQueues } from './single-active-queues.ts';

export type { AmqpDelivery, AmqpFeed } from './queues-feed.ts';
export type { AmqpPublication, Fate } from './publisher.ts';
export type { QueueWish } from '../operator-broker.ts';

/**
 * One virtual host of a RabbitMQ. It connects when it is first used, and again for ever. Methods that return a promise
 * reject with `BrokerUnavailable` and nothing else.
 */
export interface AmqpTransport {
  /** Why the server takes no messages now, such as a lack of memory, if it said so. */
  readonly blockedBecause: string | undefined;
  /** The queues that are known to have `x-single-active-consumer`. Feeds and taps read them only through consumers. */
  readonly singleActiveQueues: ReadonlySet<string>;
  /** Updates `singleActiveQueues` from the settings of a TaskQueue: an addition at once, a removal in the background. */
  updateSingleActive(wish: QueueWish): void;
  /** Asks the server. Resolves to what is wrong with it, or to undefined if it works. Never rejects. */
  findFailure(): Promise<ServerFailure | undefined>;
  /** Makes the queue, as Celery would, if there is none of this name. An existing queue keeps its settings. */
  prepare(wish: QueueWish): Promise<void>;
  /** Says in which argument an existing queue differs from the wish. Undefined if in none, or if the account may not ask. */
  compare(wish: QueueWish): Promise<string | undefined>;
  /**
   * Sends messages, and says of each one what became of it. Rejects only if nothing was sent: there is no connection, or
   * the server takes no messages now.
   */
  publish(messages: readonly AmqpPublication[]): Promise<readonly Fate[]>;
  /** The number of waiting messages, by queue. A queue that does not exist is missing in the map. */
  waiting(queues: readonly string[]): Promise<ReadonlyMap<string, number>>;
  /** Like `waiting`, with the number of programs that listen. */
  count(queues: readonly string[]): Promise<ReadonlyMap<string, QueueCounts>>;
  /** Drops all waiting messages of a queue, and resolves to their number. */
  purge(queue: string): Promise<number>;
  /** `onClosed` is called whenever one of its channels is gone. */
  feed(queues: readonly string[], onClosed?: () => void): AmqpFeed;
  /** For single messages of one queue. Close what it returns. */
  tap(queue: string, onClosed?: () => void): QueueTap;
  /**
   * Keeps a channel open until it is closed, for remote control and events. While the server takes no messages, it answers
   * nothing on this channel. `setup` runs for each new channel: now, and after each break. If it throws, the channel is closed
   * and made again.
   */
  channel(setup: (channel: ConfirmChannel) => Promise<void>): AmqpClosable;
  /** Closes the connections. Publications that are under way end as `Unknown`; close the feeds first. */
  close(): Promise<void>;
}

export interface AmqpClosable {
  close(): Promise<void>;
}

export interface AmqpOptions {
  readonly address: AmqpAddress;
  /** PEM of the authority to trust for TLS; the public ones by default. */
  readonly ca?: string | undefined;
  /** The connection's name, which RabbitMQ shows to administrators. */
  readonly name: string;
  /** How the addresses of a guarded host are resolved and checked. */
  readonly guard?: Guard;
  /** Asked when the server refuses the account, or its certificate is not trusted. */
  readonly readAgain?: ReadAgain<AmqpAddress> | undefined;
  /** Called for every failed attempt to connect, every break, and every refused message. Contains no password. */
  readonly onError?: (message: string) => void;
  /** How long a publication waits for the server's answer. Default: 15 s. */
  readonly confirmWithinMs?: number;
}

export function openAmqp(options: AmqpOptions): AmqpTransport {
  const { address, onError = () => undefined } = options;
  // A server that lacks memory or disk answers nothing on a connection that publishes, so all else has its own.
  const [publishing, working] = ['publishes', 'works'].map(
    (task) => new LiveConnection({ dial: () => dialWithLatest(options, task), address, onError }),
  ) as [LiveConnection, LiveConnection];
  const publisher = new Publisher({ connection: publishing, onError, confirmWithinMs: options.confirmWithinMs });
  const counter = new QueueCounter(working);

  const resend = async (message: AmqpPublication): Promise<Fate> =>
    (await publisher.publish([message]))[0] ?? 'Unknown';
  const singleActive = new SingleActiveQueues((queue) => refusesGet({ connection: working, resend, queue }));
  const singleActiveQueues = singleActive.names;
  const updateSingleActive = (wish: QueueWish): void => void singleActive.update(wish, processTimers.nowMs());
  const ofTaps = { connection: working, resend, singleActiveQueues };

  return {
    singleActiveQueues,
    updateSingleActive,
    get blockedBecause() {
      return publishing.blockedBecause;
    },
    findFailure: failureFinder(address, counter, publishing),
    prepare: (wish) => {
      updateSingleActive(wish);
      return prepareQueue(working, wish);
    },
    compare: (wish) => compareQueue(working, wish),
    publish: (messages) => publisher.publish(messages),
    waiting: async (queues) => {
      const counts = await counter.count(queues);
      return new Map([...counts].map(([queue, { waiting }]) => [queue, waiting]));
    },
    count: (queues) => counter.count(queues),
    purge: (queue) => purgeQueue(working, queue),
    feed: (queues, onClosed) => new QueuesFeed({ ...ofTaps, queues, onClosed }),
    tap: (queue, onClosed) => new QueueTap({ ...ofTaps, queue, onClosed }),
    channel: (setup) => LiveChannel.kept(publishing, setup),
    close: async () => {
      await publisher.close();
      await Promise.all([publishing.close(), working.close()]);
    },
  };
}

/** Tries `basic.get` on a channel of its own, because a refusal closes the channel. A message goes back to its queue. */
async function refusesGet(options: Omit<QueueTapOptions, 'singleActiveQueues'>): Promise<boolean> {
  const refusing = new Set<string>();
  const tap = new QueueTap({ ...options, singleActiveQueues: refusing });
  try {
    for (const delivery of (await tap.take(1)).deliveries) tap.release(delivery, 'Back');
    return refusing.has(options.queue);
  } finally {
    await tap.close();
  }
}

async function dialWithLatest(options: AmqpOptions, task: string): Promise<ChannelModel> {
  try {
    return await dial(options, task);
  } catch (error) {
    const latest = isAccountRefused(error) ? options.readAgain?.() : undefined;
    if (latest === undefined) throw error;
    return dial({ ...options, ...latest }, task);
  }
}
