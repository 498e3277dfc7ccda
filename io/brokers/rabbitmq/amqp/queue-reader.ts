// Fetches and acknowledges the messages of one RabbitMQ queue, with `basic.get` for a few and a short-lived consumer
// for many. Each queue has its own channel, because RabbitMQ closes a channel if a queue is missing, and requeues all
// that was delivered on it.
import type { Channel, ConsumeMessage, GetMessage } from 'amqplib';
import { ChurnMap } from '#core/base/churn-map.ts';
import { markAsRepublished, republishedHeader, textFromAmqp } from '#core/celery/amqp-message.ts';
import { processTimers, abortableSleep } from '../../../process-timers.ts';
import { isMissing, isSingleActiveRefusal } from './amqp-failure.ts';
import { ReopeningChannel } from './reopening-channel.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';
import type { AmqpPublication, PublishOutcome } from './publisher.ts';

const RETRY_DELAY_MS = 1_000;
/** Each `basic.get` costs a round trip. From this number of messages on, a consumer fetches them together. */
const MIN_COUNT_FOR_CONSUMER = 4;
/** How long a consumer waits for messages that the queue had, since other workers may have claimed them. */
const ARRIVAL_TIMEOUT_MS = 10;
/** How long a consumer waits if it is the only one, and the queue has reported that it has the messages. */
const SOLE_CONSUMER_ARRIVAL_TIMEOUT_MS = 250;
/**
 * A message that was redelivered this often is requeued by publishing a copy. A quorum queue deletes a message that is
 * redelivered too often. A policy may set any limit, and workers cannot query it.
 */
const MAX_REDELIVERIES = 1;

/** A message that was fetched from a queue. It must be released with this very object, not with a copy. */
export interface AmqpDelivery {
  readonly queue: string;
  /** The message as Celery would have put it into a Redis list. */
  readonly text: string;
  /** Whether the broker has delivered it before. */
  readonly isRedelivered: boolean;
  /** How often a quorum queue has redelivered it. */
  readonly returns?: number;
  readonly priority?: number;
}

type Received = GetMessage | ConsumeMessage;

interface Origin {
  readonly channel: Channel;
  readonly message: Received;
}

/** What one call fetched from a queue. */
export interface FetchResult {
  readonly deliveries: readonly AmqpDelivery[];
  /** The number of messages that remained in the queue. Other workers may have claimed them since. */
  readonly waiting: number;
}

const emptyResult: FetchResult = { deliveries: [], waiting: 0 };

export interface QueueReaderOptions {
  readonly connection: ReconnectingConnection;
  readonly queue: string;
  readonly resend: (message: AmqpPublication) => Promise<PublishOutcome>;
  /** See `AmqpTransport`. A reader adds its queue when a refusal by the server shows that it is one. */
  readonly singleActiveQueues: Set<string>;
  readonly onClosed?: (() => void) | undefined;
  /** `repeatsRecentCall`, for the pushed messages that are requeued. It never rejects. */
  readonly isRepeat?: ((delivery: AmqpDelivery) => Promise<boolean>) | undefined;
}

/** Reads one queue on its own channel. */
export class QueueReader {
  readonly #options: QueueReaderOptions;
  readonly #channel: ReopeningChannel;
  /**
   * The origin of each unreleased delivery. Each new channel numbers its deliveries from 1 again, so a delivery tag is
   * valid only with its channel.
   */
  readonly #origins = new ChurnMap<AmqpDelivery, Origin>();
  /** Messages that RabbitMQ has pushed to a consumer, until `take` returns them. */
  #pushed: AmqpDelivery[] = [];
  #listening: Promise<void> = Promise.resolve();
  /** The messages that were pushed to the latest consumer of `listen`, until they are released. */
  #unreleased: AmqpDelivery[] = [];
  readonly #releasing = new Set<Promise<void>>();
  readonly #prefetches = new WeakMap<Channel, number>();

  constructor(options: QueueReaderOptions) {
    this.#options = options;
    this.#channel = new ReopeningChannel(options.connection, (channel) => {
      channel.once('close', () => this.#forget(channel));
      return Promise.resolve();
    });
  }

  get queue(): string {
    return this.#options.queue;
  }

  /** Whether a pushed message waits for `take`. */
  get hasPushed(): boolean {
    return this.#pushed.length > 0;
  }

  /** Resolves when the consumer that `listen` started has ended, and gets no more messages. */
  get listened(): Promise<void> {
    return this.#listening;
  }

  /** How many messages count against the prefetch of the consumer that `listen` started. */
  get unreleased(): number {
    return this.#unreleased.length;
  }

  /**
   * Returns the pushed messages. If there are none, fetches at least one if the queue has any, and up to `maxMessages`
   * if `waiting` says that it has that many.
   */
  async take(maxMessages: number, waiting = 1): Promise<FetchResult> {
    // A consumer that is being cancelled may still get a message, which is older than the next one in the queue.
    if (!this.hasPushed) await this.#listening;
    if (this.hasPushed) return { deliveries: this.#pushed.splice(0, maxMessages), waiting };
    if (this.#options.singleActiveQueues.has(this.queue)) return this.#takeIfActive(maxMessages).catch(emptyIfMissing);
    const count = Math.min(maxMessages, waiting);
    if (count < MIN_COUNT_FOR_CONSUMER) return this.#get();
    const deliveries = await this.#takeMany(count, ARRIVAL_TIMEOUT_MS);
    return { deliveries, waiting: deliveries.length < count ? 0 : waiting - count };
  }

  /** Keeps the messages of a `take` that nobody awaits any more for the next one. Never rejects. */
  async keepLate(fetching: Promise<FetchResult>): Promise<void> {
    const { deliveries } = await fetching.catch(() => emptyResult);
    this.#pushed.unshift(...deliveries.filter((delivery) => this.has(delivery)));
  }

  /** Consumes until the signal aborts, and calls `onMessage` for each message. At most `prefetch` are unreleased. */
  listen(signal: AbortSignal, prefetch: number, onMessage: () => void): void {
    const before = this.#listening;
    this.#listening = before.then(() => this.#listen(signal, prefetch, onMessage));
  }

  /**
   * Requeues the pushed messages that `take` has not returned, and those that arrive while the consumer is cancelled.
   */
  requeuePushed(): void {
    const { isRepeat } = this.#options;
    const requeue = (): void => {
      for (const each of this.#pushed.splice(0))
        if (isRepeat === undefined) this.release(each, 'Back');
        else this.#track(isRepeat(each).then((repeats) => this.release(each, repeats ? 'Republish' : 'Back')));
    };
    requeue();
    void this.#listening.then(requeue);
  }

  has(delivery: AmqpDelivery): boolean {
    return this.#origins.has(delivery);
  }

  /**
   * Checks that the delivery's channel is alive, by cancelling a consumer that never existed. A connection may be dead
   * long before it reports that.
   */
  async stillHas(delivery: AmqpDelivery): Promise<boolean> {
    try {
      await this.#origins.get(delivery)?.channel.cancel('arpeggio-probe');
      return this.#origins.has(delivery);
    } catch {
      return false;
    }
  }

  release(delivery: AmqpDelivery, how: 'Done' | 'Back' | 'Republish'): void {
    const origin = this.#origins.get(delivery);
    // The server has already requeued what it delivered on a closed channel.
    if (origin === undefined) return;
    this.#origins.delete(delivery);
    this.#unreleased = this.#unreleased.filter((each) => each !== delivery);
    if (how === 'Done') ackOrNack(origin, 'ack');
    else if (how === 'Back' && deliveryCountOf(origin.message) < MAX_REDELIVERIES) ackOrNack(origin, 'nack');
    else this.#track(this.#resend(delivery, origin));
  }

  async close(): Promise<void> {
    await this.#listening;
    this.requeuePushed();
    while (this.#releasing.size > 0) await Promise.all(this.#releasing);
    await this.#channel.close();
  }

  async #get(): Promise<FetchResult> {
    try {
      const channel = await this.#channel.get();
      const message = await channel.get(this.queue);
      if (message === false) return emptyResult;
      return { deliveries: [this.#received(channel, message)], waiting: message.fields.messageCount };
    } catch (error) {
      if (!isSingleActiveRefusal(error)) return emptyIfMissing(error);
      this.#options.singleActiveQueues.add(this.queue);
      return emptyResult;
    }
  }

  /** For `x-single-active-consumer`: a quorum queue refuses `basic.get`, and a classic one lets it bypass the active consumer. */
  async #takeIfActive(maxMessages: number): Promise<FetchResult> {
    const { messageCount, consumerCount } = await (await this.#channel.get()).checkQueue(this.queue);
    const expected = consumerCount > 0 ? 0 : Math.min(maxMessages, messageCount);
    // Consume even if nothing is expected, because only a consumer reveals that the account may not read the queue.
    const deliveries = await this.#takeMany(Math.max(1, expected), expected > 0 ? SOLE_CONSUMER_ARRIVAL_TIMEOUT_MS : 0);
    return { deliveries, waiting: expected > 0 && deliveries.length === expected ? messageCount - expected : 0 };
  }

  /** Consumes until `count` messages have arrived, or until other workers seem to have claimed them. */
  async #takeMany(count: number, withinMs: number): Promise<readonly AmqpDelivery[]> {
    const channel = await this.#channel.get();
    await this.#prefetch(channel, count);
    const full = Promise.withResolvers<undefined>();
    const { consumerTag } = await channel.consume(this.queue, (message) => {
      if (message !== null) this.#pushed.push(this.#received(channel, message));
      if (message === null || this.#pushed.length >= count) full.resolve(undefined);
    });
    const stopWaiting = processTimers.after(withinMs, () => full.resolve(undefined));
    await full.promise;
    stopWaiting();
    this.#listening = channel.cancel(consumerTag).then(
      () => undefined,
      () => undefined,
    );
    // Messages that have already arrived need not wait for the consumer's cancellation.
    if (this.#pushed.length < count) await this.#listening;
    return this.#pushed.splice(0, count);
  }

  async #listen(signal: AbortSignal, prefetch: number, onMessage: () => void): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.#consume(signal, prefetch, onMessage);
      } catch {
        // The queue is missing, or the connection has broken, which reports that itself.
      }
      await abortableSleep(processTimers, RETRY_DELAY_MS, signal).catch(() => undefined);
    }
  }

  async #consume(signal: AbortSignal, prefetch: number, onMessage: () => void): Promise<void> {
    const channel = await this.#channel.get();
    await this.#prefetch(channel, prefetch);
    this.#unreleased = [];
    const ended = Promise.withResolvers<undefined>();
    const end = (): void => ended.resolve(undefined);
    channel.once('close', end);
    signal.addEventListener('abort', end, { once: true });
    const { consumerTag } = await channel.consume(this.queue, (message) => {
      // The server cancels a consumer with null, for example when its queue is deleted.
      if (message === null) {
        end();
        return;
      }
      const delivery = this.#received(channel, message);
      this.#pushed.push(delivery);
      this.#unreleased.push(delivery);
      onMessage();
    });
    if (!signal.aborted) await ended.promise;
    channel.off('close', end);
    if (signal.aborted) await channel.cancel(consumerTag);
  }

  /** Sets how many messages the next consumer may get before it acknowledges any. */
  async #prefetch(channel: Channel, count: number): Promise<void> {
    if (this.#prefetches.get(channel) !== count) await channel.prefetch(count);
    this.#prefetches.set(channel, count);
  }

  #received(channel: Channel, message: Received): AmqpDelivery {
    const { exchange, routingKey, redelivered } = message.fields;
    const { headers = {}, ...properties } = message.properties;
    const body = message.content.toString('base64');
    const delivery: AmqpDelivery = {
      queue: this.queue,
      text: textFromAmqp({ ...properties, body, headers }, { exchange, routingKey }),
      isRedelivered: redelivered || republishedHeader in headers,
      returns: deliveryCountOf(message),
      priority: (message.properties.priority as number | undefined) ?? 0,
    };
    this.#origins.set(delivery, { channel, message });
    return delivery;
  }

  /** Unlike a requeue, this counts against no delivery limit, and a first delivery is not marked as redelivered. */
  async #resend({ queue, text, isRedelivered, priority = 0 }: AmqpDelivery, origin: Origin): Promise<void> {
    const copy = { queue, priority, text: isRedelivered ? markAsRepublished(text) : text };
    const outcome = await this.#options.resend(copy).catch((): PublishOutcome => 'Unknown');
    ackOrNack(origin, outcome === 'Taken' ? 'ack' : 'nack');
  }

  #track(release: Promise<void>): void {
    this.#releasing.add(release);
    void release.finally(() => this.#releasing.delete(release));
  }

  #forget(channel: Channel): void {
    const lost = [...this.#origins].filter(([, origin]) => origin.channel === channel);
    for (const [delivery] of lost) this.#origins.delete(delivery);
    this.#pushed = this.#pushed.filter((delivery) => this.#origins.has(delivery));
    this.#options.onClosed?.();
  }
}

function emptyIfMissing(error: unknown): FetchResult {
  if (isMissing(error)) return emptyResult;
  throw error;
}

function ackOrNack({ channel, message }: Origin, how: 'ack' | 'nack'): void {
  try {
    channel[how](message);
  } catch {
    // The channel has closed, and the server has requeued the message.
  }
}

/** How often a quorum queue has redelivered a message. Other queues do not count. */
function deliveryCountOf({ properties }: Received): number {
  const count = (properties.headers as Record<string, unknown> | undefined)?.['x-delivery-count'];
  return typeof count === 'number' ? count : 0;
}
