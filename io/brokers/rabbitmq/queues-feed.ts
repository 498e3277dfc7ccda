// Fetches messages for one worker from several RabbitMQ queues, round-robin or by weight. It fetches only as many as
// the worker has free slots, and uses consumers to wake the worker while it is idle.
import { inWeightedOrder } from '#core/traffic/weighted-order.ts';
import { processTimers } from '../../process-timers.ts';
import { unavailable } from './amqp-failure.ts';
import { QueueListeners } from './queue-listeners.ts';
import { QueueTap, type AmqpDelivery, type QueueTapOptions } from './queue-tap.ts';

export type { AmqpDelivery } from './queue-tap.ts';

/** Messages that woke the worker are requeued if it does not claim them within this time. */
const TAKE_WITHIN_MS = 2_000;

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
    left?: ReadonlyMap<string, number>,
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

export interface QueuesFeedOptions extends Omit<QueueTapOptions, 'queue'> {
  readonly queues: readonly string[];
}

export class QueuesFeed implements AmqpFeed {
  readonly #options: Omit<QueueTapOptions, 'queue'>;
  /** The readers of all queues that this feed has ever fetched from, by queue. */
  readonly #all = new Map<string, QueueTap>();
  #taps: readonly QueueTap[] = [];
  readonly #listeners = new QueueListeners();
  /** How many more messages the latest `take` could have returned. 0 if a queue has rules. */
  #freeSlots = 0;
  #nextIndex = 0;
  #weights: ReadonlyMap<string, number> = new Map();
  #forgetWoken: () => void = () => undefined;

  constructor({ queues, ...options }: QueuesFeedOptions) {
    this.#options = options;
    this.takeFrom(queues);
  }

  get isDrained(): boolean {
    return this.#listeners.areListening;
  }

  takeFrom(queues: readonly string[]): void {
    this.#listeners.stop();
    this.#taps = [...new Set(queues)].map((queue) => {
      const tap = this.#all.get(queue) ?? new QueueTap({ ...this.#options, queue });
      this.#all.set(queue, tap);
      return tap;
    });
    this.#nextIndex = 0;
  }

  async take(
    maxMessages: number,
    left: ReadonlyMap<string, number> = new Map(),
    weights: ReadonlyMap<string, number> = new Map(),
  ): Promise<readonly AmqpDelivery[]> {
    this.#weights = weights;
    this.#forgetWoken();
    // A queue is polled only after its consumer has been cancelled.
    if (left.size > 0 || !this.#taps.some((tap) => tap.hasWoken)) this.#listeners.stop();
    const taken = await this.#takeRoundRobin(maxMessages, new Map(left));
    this.#freeSlots = left.size > 0 ? 0 : maxMessages - taken.length;
    this.#listeners.fitTo(this.#freeSlots);
    // A worker with free slots soon claims the other pushed messages. If it claimed nothing, they are from a queue that
    // it may not serve.
    if (taken.length > 0 && taken.length < maxMessages) this.#returnWokenSoon();
    else this.#returnWoken();
    return taken;
  }

  async awaitWork(signal: AbortSignal, except: ReadonlySet<string> = new Set()): Promise<void> {
    this.#forgetWoken();
    const isWoken = this.#taps.some((tap) => tap.hasWoken);
    const open = this.#taps.filter((tap) => isWoken || !except.has(tap.queue));
    await this.#listeners.wait(open, except.size > 0 ? 0 : this.#freeSlots, signal);
    this.#returnWokenSoon();
  }

  release(deliveries: readonly AmqpDelivery[], how: 'Done' | 'Back'): void {
    for (const delivery of deliveries) this.#all.get(delivery.queue)?.release(delivery, how);
  }

  has(delivery: AmqpDelivery): boolean {
    return this.#all.get(delivery.queue)?.has(delivery) ?? false;
  }

  async stillHas(delivery: AmqpDelivery): Promise<boolean> {
    return (await this.#all.get(delivery.queue)?.stillHas(delivery)) ?? false;
  }

  async close(): Promise<void> {
    this.#forgetWoken();
    this.#listeners.stop();
    await Promise.all([...this.#all.values()].map((tap) => tap.close()));
  }

  /** `remaining` says how many may still be fetched from each queue. */
  async #takeRoundRobin(maxMessages: number, left: Map<string, number>): Promise<readonly AmqpDelivery[]> {
    const taken: AmqpDelivery[] = [];
    const waiting = new Map<QueueTap, number>();
    const isOpen = (tap: QueueTap): boolean => left.get(tap.queue) !== 0 && waiting.get(tap) !== 0;
    const isWoken = this.#taps.some((tap) => tap.hasWoken && isOpen(tap));
    try {
      while (taken.length < maxMessages) {
        const tap = this.#next((each) => isOpen(each) && (each.hasWoken || !isWoken));
        if (tap === undefined) break;
        const allowed = left.get(tap.queue) ?? Infinity;
        const count = Math.min(Math.ceil((maxMessages - taken.length) / this.#taps.length), allowed);
        const got = await tap.take(count, waiting.get(tap));
        taken.push(...got.deliveries);
        waiting.set(tap, got.waiting);
        left.set(tap.queue, allowed - got.deliveries.length);
      }
    } catch (error) {
      if (taken.length === 0) throw unavailable(this.#options.connection.address, error);
    }
    return taken;
  }

  #next(isOpen: (tap: QueueTap) => boolean): QueueTap | undefined {
    const next = this.#inPollOrder().find(isOpen);
    if (next !== undefined) this.#nextIndex = (this.#taps.indexOf(next) + 1) % this.#taps.length;
    return next;
  }

  #inPollOrder(): readonly QueueTap[] {
    const weights = this.#weights;
    if (weights.size > 0)
      return inWeightedOrder(
        this.#taps,
        ({ queue }) => weights.get(queue) ?? 1,
        () => processTimers.chance(),
      );
    return [...this.#taps.slice(this.#nextIndex), ...this.#taps.slice(0, this.#nextIndex)];
  }

  #returnWokenSoon(): void {
    this.#forgetWoken = processTimers.after(TAKE_WITHIN_MS, () => this.#returnWoken());
  }

  #returnWoken(): void {
    this.#listeners.stop();
    for (const tap of this.#all.values()) tap.returnWoken();
  }
}
