// Fetches messages for one worker from several RabbitMQ queues, round-robin or by weight. It fetches only as many as
// the worker has free slots, and uses consumers to wake the worker while it is idle.
import { weightedShuffle } from '#core/queues/traffic/weighted-order.ts';
import { processTimers } from '../../process-timers.ts';
import { watchSilence } from '../../silence-watch.ts';
import { unavailable } from './amqp/amqp-failure.ts';
import { IdleConsumers } from './idle-consumers.ts';
import { QueueReader, type AmqpDelivery, type FetchResult, type QueueReaderOptions } from './amqp/queue-reader.ts';

export type { AmqpDelivery } from './amqp/queue-reader.ts';

/** Messages that woke the worker are requeued if it does not claim them within this time. */
const UNCLAIMED_TIMEOUT_MS = 2_000;
/** RabbitMQ leaves a request unanswered for a minute if the queue's node is dead or frozen. The others wait this long. */
const SILENT_QUEUE_MS = 2_000;
/** A request to a quorum queue stays with a frozen leader, while a new connection reaches its successor. */
const ALL_SILENT_MS = 15_000;

/** The source of one worker's messages. */
export interface AmqpFeed {
  /**
   * Fetches up to `maxMessages` messages, round-robin over the queues. They stay with this feed until they are released
   * or their channel closes. `remaining` has the number that may be fetched from each limited queue. `weights` says how
   * often a queue comes first; default 1. After `awaitWork` it returns only the messages that ended the wait, so that
   * their tasks start immediately.
   */
  take(
    maxMessages: number,
    remaining?: ReadonlyMap<string, number>,
    weights?: ReadonlyMap<string, number>,
  ): Promise<readonly AmqpDelivery[]>;
  /** True if the queues had nothing more at the latest `take`, and `awaitWork` will be notified of the next message. */
  readonly isDrained: boolean;
  /** Sets the queues to fetch from, starting with the next call. Messages of other queues can still be released. */
  takeFrom(queues: readonly string[]): void;
  /**
   * Resolves when there may be messages to fetch, or when the signal aborts. Never rejects. The queues in `except` are
   * not watched.
   */
  awaitWork(signal: AbortSignal, except?: ReadonlySet<string>): Promise<void>;
  /**
   * `Done` acknowledges messages, and `Back` requeues them at the front of their queues. If a message's channel has
   * closed, the broker has already requeued it, and nothing happens.
   */
  release(deliveries: readonly AmqpDelivery[], how: 'Done' | 'Back'): void;
  /** Whether the message is unreleased, and its channel is not known to be closed. */
  has(delivery: AmqpDelivery): boolean;
  /** False if the message's channel has closed, so that the broker has requeued it. Costs a round trip. */
  stillHas(delivery: AmqpDelivery): Promise<boolean>;
  /** Resolves when the broker has received every release. All unreleased messages are requeued. */
  close(): Promise<void>;
}

export interface QueuesFeedOptions extends Omit<QueueReaderOptions, 'queue'> {
  readonly queues: readonly string[];
}

export class QueuesFeed implements AmqpFeed {
  readonly #options: Omit<QueueReaderOptions, 'queue'>;
  /** The readers of all queues that this feed has ever fetched from, by queue. */
  readonly #allReaders = new Map<string, QueueReader>();
  #readers: readonly QueueReader[] = [];
  /** The readers that are skipped until their request has been answered. */
  readonly #silent = new Set<QueueReader>();
  readonly #idleConsumers = new IdleConsumers();
  /** How many more messages the latest `take` could have returned. 0 if a queue has rules. */
  #freeSlots = 0;
  #nextIndex = 0;
  #weights: ReadonlyMap<string, number> = new Map();
  #cancelRequeue: () => void = () => undefined;

  constructor({ queues, ...options }: QueuesFeedOptions) {
    this.#options = options;
    this.takeFrom(queues);
  }

  get isDrained(): boolean {
    return this.#idleConsumers.areListening;
  }

  takeFrom(queues: readonly string[]): void {
    this.#idleConsumers.stop();
    this.#readers = [...new Set(queues)].map((queue) =>
      this.#allReaders.getOrInsertComputed(queue, () => new QueueReader({ ...this.#options, queue })),
    );
    this.#nextIndex = 0;
  }

  async take(
    maxMessages: number,
    remaining: ReadonlyMap<string, number> = new Map(),
    weights: ReadonlyMap<string, number> = new Map(),
  ): Promise<readonly AmqpDelivery[]> {
    this.#weights = weights;
    this.#cancelRequeue();
    // A queue is polled only after its consumer has been cancelled.
    if (remaining.size > 0 || !this.#readers.some((reader) => reader.hasPushed)) this.#idleConsumers.stop();
    const taken = await this.#takeRoundRobin(maxMessages, new Map(remaining));
    this.#freeSlots = remaining.size > 0 ? 0 : maxMessages - taken.length;
    this.#idleConsumers.fitTo(this.#freeSlots);
    // A worker with free slots soon claims the other pushed messages. If it claimed nothing, they are from a queue that
    // it may not serve.
    if (taken.length > 0 && taken.length < maxMessages) this.#requeuePushedSoon();
    else this.#requeuePushed();
    return taken;
  }

  async awaitWork(signal: AbortSignal, except: ReadonlySet<string> = new Set()): Promise<void> {
    this.#cancelRequeue();
    const isWoken = this.#readers.some((reader) => reader.hasPushed);
    const open = this.#readers.filter((reader) => !this.#silent.has(reader) && (isWoken || !except.has(reader.queue)));
    await this.#idleConsumers.wait(open, except.size > 0 ? 0 : this.#freeSlots, signal);
    this.#requeuePushedSoon();
  }

  release(deliveries: readonly AmqpDelivery[], how: 'Done' | 'Back'): void {
    for (const delivery of deliveries) this.#allReaders.get(delivery.queue)?.release(delivery, how);
  }

  has(delivery: AmqpDelivery): boolean {
    return this.#allReaders.get(delivery.queue)?.has(delivery) ?? false;
  }

  async stillHas(delivery: AmqpDelivery): Promise<boolean> {
    return (await this.#allReaders.get(delivery.queue)?.stillHas(delivery)) ?? false;
  }

  async close(): Promise<void> {
    this.#cancelRequeue();
    this.#idleConsumers.stop();
    await Promise.all([...this.#allReaders.values()].map((reader) => reader.close()));
  }

  /** `remaining` says how many may still be fetched from each queue. */
  async #takeRoundRobin(maxMessages: number, remaining: Map<string, number>): Promise<readonly AmqpDelivery[]> {
    const taken: AmqpDelivery[] = [];
    const waiting = new Map<QueueReader, number>();
    const isOpen = (reader: QueueReader): boolean =>
      remaining.get(reader.queue) !== 0 && waiting.get(reader) !== 0 && !this.#silent.has(reader);
    const isWoken = this.#readers.some((reader) => reader.hasPushed && isOpen(reader));
    try {
      while (taken.length < maxMessages) {
        const reader = this.#next((each) => isOpen(each) && (each.hasPushed || !isWoken));
        if (reader === undefined) break;
        const allowed = remaining.get(reader.queue) ?? Infinity;
        const count = Math.min(Math.ceil((maxMessages - taken.length) / this.#readers.length), allowed);
        const got = await this.#unlessSilent(reader, reader.take(count, waiting.get(reader)));
        taken.push(...got.deliveries);
        waiting.set(reader, got.waiting);
        remaining.set(reader.queue, allowed - got.deliveries.length);
      }
    } catch (error) {
      if (taken.length === 0) throw unavailable(this.#options.connection.address, error);
    }
    return taken;
  }

  #unlessSilent(reader: QueueReader, fetching: Promise<FetchResult>): Promise<FetchResult> {
    if (this.#readers.length === 1) return fetching;
    const progress = (): number => this.#options.connection.downloadProgress;
    return new Promise((resolve, reject) => {
      const stop = watchSilence({ timeoutMs: SILENT_QUEUE_MS, progress }, () => {
        stop();
        void this.#skipUntilAnswered(reader, fetching);
        resolve({ deliveries: [], waiting: 0 });
      });
      void fetching.then(resolve, reject).finally(stop);
    });
  }

  async #skipUntilAnswered(reader: QueueReader, fetching: Promise<FetchResult>): Promise<void> {
    this.#silent.add(reader);
    const { connection } = this.#options;
    const stop = watchSilence({ timeoutMs: ALL_SILENT_MS, progress: () => connection.downloadProgress }, () => {
      if (this.#readers.every((each) => this.#silent.has(each))) connection.forceReconnect();
    });
    await reader.keepLate(fetching);
    stop();
    this.#silent.delete(reader);
    // Wakes an idle worker, which then fetches from this queue again.
    this.#idleConsumers.stop();
    this.#cancelRequeue();
    this.#requeuePushedSoon();
  }

  #next(isOpen: (reader: QueueReader) => boolean): QueueReader | undefined {
    const next = this.#inPollOrder().find(isOpen);
    if (next !== undefined) this.#nextIndex = (this.#readers.indexOf(next) + 1) % this.#readers.length;
    return next;
  }

  #inPollOrder(): readonly QueueReader[] {
    const weights = this.#weights;
    if (weights.size > 0)
      return weightedShuffle(
        this.#readers,
        ({ queue }) => weights.get(queue) ?? 1,
        () => processTimers.random(),
      );
    return [...this.#readers.slice(this.#nextIndex), ...this.#readers.slice(0, this.#nextIndex)];
  }

  #requeuePushedSoon(): void {
    this.#cancelRequeue = processTimers.after(UNCLAIMED_TIMEOUT_MS, () => this.#requeuePushed());
  }

  #requeuePushed(): void {
    this.#idleConsumers.stop();
    for (const reader of this.#allReaders.values()) reader.requeuePushed();
  }
}
