import { ChurnMap } from '#core/base/churn-map.ts';
import { processTimers } from '../../process-timers.ts';
import type { Consumer, ControlAnswer, Delivery, Publication, Settlement } from '../broker.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { tagHead } from '../delivery-tag.ts';
import { attemptKey, endsWithResult } from '../message-text.ts';
import { openRedisConsumer, type RedisConsumer, type RedisConsumerOptions } from '../redis/redis-consumer.ts';
import { afterStoring, type WorkerSchedule } from '../schedule.ts';
import type { AmqpDelivery, AmqpFeed, AmqpTransport } from './amqp-transport.ts';
import { MessageBooks, type TaggedMessage } from './message-books.ts';
import { RabbitControl } from './rabbit-control.ts';
import { openCourier } from './rabbit-courier.ts';

/**
 * RabbitMQ closes the channel of a message that is not acknowledged within 30 minutes, and delivers it again. So it is
 * acknowledged earlier. From then on only Redis has it.
 */
const ACKNOWLEDGE_AFTER_MS = 10 * 60_000;
const LOOK_EVERY_MS = 30_000;
/**
 * After Redis had nothing to say, a message that wakes the worker is recorded for this long without a claim before it,
 * which saves each step of a chain a round trip. The script that records it looks at the rules and the rest itself.
 */
const TRUST_QUIET_MS = 50;
/** Messages that were returned are older, so their tags have the lower numbers. */
const FIRST_NUMBER = 1e12;

export interface RabbitConsumerOptions extends Omit<RedisConsumerOptions, 'courier'> {
  readonly transport: AmqpTransport;
  readonly resultPrefix: string;
  readonly acknowledgeAfterMs?: number;
}

export interface RabbitConsumer extends Consumer {
  /**
   * Call it when Redis has no record of these tags. Returns those whose messages belong to others now. The rest was
   * only forgotten, and is recorded again.
   */
  findLost(tags: readonly string[]): Promise<readonly string[]>;
  /** Resolves when RabbitMQ has heard which messages are done. */
  end(): Promise<void>;
}

/**
 * Takes messages from RabbitMQ, and records in Redis which worker has them. Redis also has the messages that were
 * returned, which come first.
 */
export async function openRabbitConsumer(options: RabbitConsumerOptions): Promise<RabbitConsumer> {
  const taken = new ChurnMap<string, Taken>();
  const courier = openCourier(options, (tag) => taken.has(tag));
  const returned = await openRedisConsumer({ ...options, courier });
  return new ConsumerOnRabbit(options, returned, taken);
}

interface Taken extends TaggedMessage {
  /** Absent if the message was returned earlier, so that only Redis had it. */
  readonly delivery?: AmqpDelivery;
  readonly atMs: number;
}

function isOnlyRelease({ publications, results }: Settlement): boolean {
  return publications.length === 0 && results.length === 0;
}

class ConsumerOnRabbit implements RabbitConsumer {
  readonly incarnation: string;
  readonly schedule: WorkerSchedule;
  readonly #returned: RedisConsumer;
  readonly #books: MessageBooks;
  readonly #transport: AmqpTransport;
  readonly #feed: AmqpFeed;
  readonly #control: RabbitControl;
  /** The messages that belong to this worker, or will once Redis has recorded them. */
  readonly #taken: ChurnMap<string, Taken>;
  readonly #acknowledgeAfterMs: number;
  /** Messages that were returned and taken again, until Redis has said which of them are copies. */
  #unchecked: readonly Delivery[] = [];
  /** Messages that Redis has not confirmed yet. */
  #unconfirmed: readonly Taken[] = [];
  #number = FIRST_NUMBER;
  #quietUntilMs = 0;
  #isWokenByMessage = false;
  #stopLooking: () => void = () => undefined;

  constructor(options: RabbitConsumerOptions, returned: RedisConsumer, taken: ChurnMap<string, Taken>) {
    const { client, prefix, podUid, resultPrefix, transport, queues } = options;
    this.incarnation = returned.incarnation;
    this.#returned = returned;
    this.#taken = taken;
    this.schedule = afterStoring(returned.schedule, (tags) => this.#release(tags.flatMap((tag) => this.#find(tag))));
    this.#books = new MessageBooks({ client, keys: new BrokerKeys(prefix), podUid, resultPrefix });
    this.#transport = transport;
    this.#feed = transport.feed(queues);
    this.#control = new RabbitControl(options);
    this.#acknowledgeAfterMs = options.acknowledgeAfterMs ?? ACKNOWLEDGE_AFTER_MS;
    this.#acknowledgeOld();
  }

  get isResting(): boolean {
    return this.#returned.isResting;
  }

  get isDrained(): boolean {
    return this.#returned.isDrained === true && !this.isResting && this.#feed.isDrained;
  }

  async claim(most: number, atWork = 0): Promise<readonly Delivery[]> {
    const late = await this.#confirm(true);
    if (late.length > 0) return late;
    if (this.#unchecked.length === 0) this.#unchecked = await this.#claimReturned(most, atWork);
    const returned = await this.#withoutCopies(this.#unchecked);
    this.#unchecked = [];
    if (this.#returned.isResting || this.#returned.isMakingRoom) return returned;
    const atOnce = Math.min(...returned.map(({ suspicion }) => suspicion?.atOnce ?? Infinity));
    const room = Math.min(most, atOnce - atWork) - returned.length;
    if (room <= 0) return returned;
    try {
      const left = [...this.#returned.left].map(([queue, { count }]) => [queue, count] as const);
      const deliveries = await this.#feed.take(room, new Map(left), this.#returned.weights);
      this.#unconfirmed = deliveries.map((delivery) => this.#tagged(delivery));
      return [...returned, ...(await this.#confirm())];
    } catch (error) {
      if (returned.length === 0) throw error;
      return returned;
    }
  }

  async settle(batch: readonly Settlement[]): Promise<void> {
    await this.#books.letGo(batch.flatMap(({ tag, publications }) => this.#putBack(tag, publications)));
    // If nothing is left to do, the note comes first: a copy may be taken as soon as the message has no holder.
    await this.#noteOver(batch.filter(isOnlyRelease));
    await this.#returned.settle(batch);
    await this.#noteOver(batch.filter((each) => !isOnlyRelease(each)));
    this.#release(batch.flatMap(({ tag }) => this.#find(tag)));
  }

  async handBack(deliveries: readonly Delivery[]): Promise<void> {
    // Through Redis, for RabbitMQ may have given a message to another worker already, which took it for a copy.
    await this.#returned.handBack(deliveries);
    this.#release(deliveries.flatMap(({ tag }) => this.#find(tag)));
  }

  takeFrom(queues: readonly string[]): void {
    // A task that is sent to a queue that does not exist is lost. Celery makes the queue at this moment, too.
    for (const queue of queues) this.#transport.prepare({ queue }).catch(() => undefined);
    this.#feed.takeFrom(queues);
    // This also ends `awaitWork`, so that the worker waits for the right queues from now on.
    this.#returned.takeFrom(queues);
  }

  async awaitWork(signal: AbortSignal): Promise<void> {
    if (this.#returned.isResting || this.#returned.isMakingRoom) return this.#returned.awaitWork(signal);
    const end = new AbortController();
    const either = AbortSignal.any([signal, end.signal]);
    const shut = [...this.#returned.left].filter(([, { count }]) => count === 0).map(([queue]) => queue);
    const wakes = async (source: Promise<void>, isMessage: boolean): Promise<void> => {
      await source;
      if (!either.aborted) this.#isWokenByMessage = isMessage;
      end.abort('woken');
    };
    await Promise.all([
      wakes(this.#returned.awaitWork(either), false),
      wakes(this.#feed.awaitWork(either, new Set(shut)), true),
    ]);
  }

  obey(nodename: string, answer: ControlAnswer): Promise<void> {
    return this.#control.listen(nodename, answer);
  }

  close(): void {
    void this.end();
  }

  async findLost(tags: readonly string[]): Promise<readonly string[]> {
    const asked = tags.flatMap((tag) => this.#find(tag));
    const kept = new Set(await this.#books.keep(asked));
    this.#release(asked.filter((each) => !kept.has(each)));
    // Redis may have recorded a message again whose task has ended by now. Nobody would ever release it.
    await this.#books.remove([...kept].filter(({ tag }) => !this.#taken.has(tag))).catch(() => undefined);
    return tags.filter((tag) => !this.#taken.has(tag));
  }

  async end(): Promise<void> {
    this.#stopLooking();
    this.#returned.close();
    for (const { tag } of this.#unconfirmed) this.#taken.delete(tag);
    // What was returned through Redis must not come from RabbitMQ as well.
    await this.findLost([...this.#taken.keys()]).catch(() => undefined);
    await Promise.all([this.#feed.close(), this.#control.close()]);
  }

  async #claimReturned(most: number, atWork: number): Promise<readonly Delivery[]> {
    const isQuiet = this.#isWokenByMessage && processTimers.nowMs() < this.#quietUntilMs;
    this.#isWokenByMessage = false;
    if (isQuiet) return [];
    this.#quietUntilMs = 0;
    const returned = await this.#returned.claim(most, atWork);
    if (returned.length === 0 && this.#returned.isDrained === true && !this.isResting)
      this.#quietUntilMs = processTimers.nowMs() + TRUST_QUIET_MS;
    return returned;
  }

  /**
   * Notes the attempts whose copies no result would stop. Plain tasks without results are noted only if they have come
   * again, since a note for each of them would fill Redis.
   */
  async #noteOver(batch: readonly Settlement[]): Promise<void> {
    const over = batch.flatMap(({ isRetry = false, endsUnproven = false, tag, publications }) => {
      if (!(isRetry || endsUnproven) || this.#putBack(tag, publications).length > 0) return [];
      return this.#find(tag).filter(({ isAgain, text }) => isRetry || isAgain || !endsWithResult(text));
    });
    // A failure must not repeat the settlement, which would send its messages again.
    await this.#books.noteOver(over).catch(() => undefined);
  }

  /** Records what was taken. Returns the messages to run, and drops the others. Repeated by the next claim if it fails. */
  async #confirm(isLate = false): Promise<readonly Delivery[]> {
    const messages = this.#unconfirmed;
    // In the meantime RabbitMQ may have given them to another worker, which has finished them.
    const verdicts = await this.#books.enter(isLate ? messages.map((each) => ({ ...each, isAgain: true })) : messages);
    this.#unconfirmed = [];
    this.#release(messages.filter((_each, index) => verdicts[index] === 'Copy' || verdicts[index] === 'Ended'));
    this.#leave(messages.filter((_each, index) => verdicts[index] === 'Shut'));
    return messages.flatMap(({ tag, queue, text }, index) => {
      if (!this.#taken.has(tag)) return [];
      return [{ tag, queue, text, ...(verdicts[index] === 'Withdrawn' ? { isWithdrawn: true } : {}) }];
    });
  }

  /** RabbitMQ may have delivered a returned message to another worker as well. */
  async #withoutCopies(returned: readonly Delivery[]): Promise<readonly Delivery[]> {
    if (returned.length === 0) return returned;
    const again = returned.map(({ tag, queue, text }) => this.#keep({ tag, queue, text, isAgain: true }));
    const verdicts = await this.#books.enter(again);
    const isSurplus = (index: number): boolean => verdicts[index] === 'Copy' || verdicts[index] === 'Ended';
    const surplus = returned.filter((_each, index) => isSurplus(index));
    const nothing = { publications: [], results: [], deadLetters: [] };
    if (surplus.length > 0) await this.settle(surplus.map(({ tag }) => ({ ...nothing, tag })));
    return returned.filter((_each, index) => !isSurplus(index));
  }

  #tagged(delivery: AmqpDelivery): Taken {
    const { queue, text, isRedelivered } = delivery;
    const tag = `${tagHead(this.incarnation)}${queue}:${this.#number}`;
    this.#number += 1;
    const isAgain = isRedelivered || text.includes('"redelivered":true');
    return this.#keep({ tag, queue, text, isAgain, delivery, isStillOurs: () => this.#feed.stillHas(delivery) });
  }

  #keep(message: Omit<Taken, 'atMs'>): Taken {
    const taken = { ...message, atMs: processTimers.nowMs() };
    this.#taken.set(message.tag, taken);
    return taken;
  }

  #find(tag: string | undefined): readonly Taken[] {
    const taken = this.#taken.get(tag ?? '');
    return taken === undefined ? [] : [taken];
  }

  /** The message with this tag, if its task sends it again. The next worker must not take that for a copy. */
  #putBack(tag: string | undefined, publications: readonly Publication[]): readonly Taken[] {
    return this.#find(tag).filter((own) => {
      const attempt = attemptKey(own.text);
      return publications.some(({ text }) => attemptKey(text) === attempt);
    });
  }

  #release(done: readonly Taken[]): void {
    if (done.length === 0) return;
    for (const { tag } of done) this.#taken.delete(tag);
    this.#acknowledge(done);
    // An entry that stays is ignored, since its tag is gone.
    this.#books.forget(done).catch(() => undefined);
  }

  /** Returns messages to RabbitMQ that nobody may run now. */
  #leave(shut: readonly Taken[]): void {
    if (shut.length > 0) this.#quietUntilMs = 0;
    for (const { tag } of shut) this.#taken.delete(tag);
    this.#feed.release(
      shut.flatMap(({ delivery }) => delivery ?? []),
      'Back',
    );
  }

  #acknowledgeOld(): void {
    this.#stopLooking = processTimers.after(Math.min(LOOK_EVERY_MS, this.#acknowledgeAfterMs), () => {
      const before = processTimers.nowMs() - this.#acknowledgeAfterMs;
      const unconfirmed = new Set(this.#unconfirmed);
      const old = [...this.#taken.values()].filter((each) => each.atMs <= before && !unconfirmed.has(each));
      this.#acknowledge(old);
      this.#acknowledgeOld();
    });
  }

  /** RabbitMQ forgets these messages. The second time nothing happens. */
  #acknowledge(messages: readonly Taken[]): void {
    const deliveries = messages.flatMap(({ delivery }) => delivery ?? []);
    this.#feed.release(deliveries, 'Done');
  }
}
