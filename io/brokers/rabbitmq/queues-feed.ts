import { inWeightedOrder } from '#core/traffic/weighted-order.ts';
import { processTimers } from '../../process-timers.ts';
import { unavailable } from './amqp-failure.ts';
import { QueueListeners } from './queue-listeners.ts';
import { QueueTap, type AmqpDelivery, type QueueTapOptions } from './queue-tap.ts';

export type { AmqpDelivery } from './queue-tap.ts';

/** Messages that woke the worker go back to their queue if it does not take them within this time. */
const TAKE_WITHIN_MS = 2_000;

/** Takes messages from some queues for one worker. */
export interface AmqpFeed {
  /**
   * Takes up to `most` messages, from the queues in turn. They stay with this feed until they are released, or their
   * channel is gone. `left`: how many may be taken from a queue, if that is limited. `weights`: how often a queue comes
   * first; default 1. After `awaitWork` it returns only the messages that ended the waiting, so that their tasks begin at
   * once.
   */
  take(
    most: number,
    left?: ReadonlyMap<string, number>,
    weights?: ReadonlyMap<string, number>,
  ): Promise<readonly AmqpDelivery[]>;
  /** True if the queues had nothing more at the latest `take`, and `awaitWork` will hear of the next message. */
  readonly isDrained: boolean;
  /** Takes from these queues only, from the next call on. Messages of other queues can still be released. */
  takeFrom(queues: readonly string[]): void;
  /**
   * Resolves when there may be messages to take, or when the signal aborts. Never rejects. Nothing is heard of the
   * queues in `except`.
   */
  awaitWork(signal: AbortSignal, except?: ReadonlySet<string>): Promise<void>;
  /**
   * `Done` removes messages from the broker, `Back` returns them to the front of their queues. If the channel of a
   * message is gone, the broker has returned it already, and nothing happens.
   */
  release(deliveries: readonly AmqpDelivery[], how: 'Done' | 'Back'): void;
  /** Whether the message is not released, and its channel is not known to be gone. */
  has(delivery: AmqpDelivery): boolean;
  /** False if the channel of this message is gone, so that the broker has returned it. Costs a round trip. */
  stillHas(delivery: AmqpDelivery): Promise<boolean>;
  /** Resolves when the broker has heard of every release. All that was not released goes back to its queue. */
  close(): Promise<void>;
}

export interface QueuesFeedOptions extends Omit<QueueTapOptions, 'queue'> {
  readonly queues: readonly string[];
}

export class QueuesFeed implements AmqpFeed {
  readonly #options: Omit<QueueTapOptions, 'queue'>;
  /** Those of all queues that this feed has ever taken from, by queue. */
  readonly #all = new Map<string, QueueTap>();
  #taps: readonly QueueTap[] = [];
  readonly #listeners = new QueueListeners();
  /** How many more messages the latest `take` could have brought. 0 if a queue has rules. */
  #room = 0;
  #turn = 0;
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
    this.#turn = 0;
  }

  async take(
    most: number,
    left: ReadonlyMap<string, number> = new Map(),
    weights: ReadonlyMap<string, number> = new Map(),
  ): Promise<readonly AmqpDelivery[]> {
    this.#weights = weights;
    this.#forgetWoken();
    // A queue is asked only after its consumer has ended.
    if (left.size > 0 || !this.#taps.some((tap) => tap.hasWoken)) this.#listeners.stop();
    const taken = await this.#takeInTurn(most, new Map(left));
    this.#room = left.size > 0 ? 0 : most - taken.length;
    this.#listeners.fitTo(this.#room);
    // With room left, the worker soon takes what else has come. If it took nothing, that is of a queue that it may not serve.
    if (taken.length > 0 && taken.length < most) this.#returnWokenSoon();
    else this.#returnWoken();
    return taken;
  }

  async awaitWork(signal: AbortSignal, except: ReadonlySet<string> = new Set()): Promise<void> {
    this.#forgetWoken();
    const isWoken = this.#taps.some((tap) => tap.hasWoken);
    const open = this.#taps.filter((tap) => isWoken || !except.has(tap.queue));
    await this.#listeners.wait(open, except.size > 0 ? 0 : this.#room, signal);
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

  /** `left` says how many may still be taken from a queue. */
  async #takeInTurn(most: number, left: Map<string, number>): Promise<readonly AmqpDelivery[]> {
    const taken: AmqpDelivery[] = [];
    const waiting = new Map<QueueTap, number>();
    const isOpen = (tap: QueueTap): boolean => left.get(tap.queue) !== 0 && waiting.get(tap) !== 0;
    const isWoken = this.#taps.some((tap) => tap.hasWoken && isOpen(tap));
    try {
      while (taken.length < most) {
        const tap = this.#next((each) => isOpen(each) && (each.hasWoken || !isWoken));
        if (tap === undefined) break;
        const allowed = left.get(tap.queue) ?? Infinity;
        const share = Math.min(Math.ceil((most - taken.length) / this.#taps.length), allowed);
        const got = await tap.take(share, waiting.get(tap));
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
    const next = this.#inTurn().find(isOpen);
    if (next !== undefined) this.#turn = (this.#taps.indexOf(next) + 1) % this.#taps.length;
    return next;
  }

  #inTurn(): readonly QueueTap[] {
    const weights = this.#weights;
    if (weights.size > 0)
      return inWeightedOrder(
        this.#taps,
        ({ queue }) => weights.get(queue) ?? 1,
        () => processTimers.chance(),
      );
    return [...this.#taps.slice(this.#turn), ...this.#taps.slice(0, this.#turn)];
  }

  #returnWokenSoon(): void {
    this.#forgetWoken = processTimers.after(TAKE_WITHIN_MS, () => this.#returnWoken());
  }

  #returnWoken(): void {
    this.#listeners.stop();
    for (const tap of this.#all.values()) tap.returnWoken();
  }
}
