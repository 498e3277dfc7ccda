// The `Consumer` of a TypeScript worker on RabbitMQ. It fetches a message for each free slot and records it in Redis
// before the task starts, which drops redelivered copies. Requeued messages and those in per-key queues (`perKey` or
// `unique`) are in Redis, and are taken first.
import type { TaskMessage } from '#core/celery/task-message.ts';
import { processTimers } from '../../process-timers.ts';
import type { Consumer, ControlHandler, Delivery, Settlement, Throttle } from '../broker.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { workerTagPrefix } from '../delivery-tag.ts';
import type { RunningPrimaries, PrimaryEnd } from '../keyed-queues/key-queues.ts';
import { openRedisConsumer, type RedisConsumer, type RedisConsumerOptions } from '../redis/redis-consumer.ts';
import { ExpiringMembers } from './expiring-members.ts';
import { RabbitWorkerSchedule } from './worker-schedule.ts';
import { SingleActiveLocks } from './single-active-locks.ts';
import type { AmqpDelivery, AmqpFeed, AmqpTransport } from './amqp/amqp-transport.ts';
import { mayBeCopy, overSeconds } from './in-flight/in-flight-recorder.ts';
import { isAckOnly, dropsLaterCopies } from './in-flight/settlement-kinds.ts';
import { ClaimedMessages, type ClaimedMessage } from './in-flight/claimed-messages.ts';
import { RedisOutage } from './in-flight/redis-outage.ts';
import { WaitingCopies } from './in-flight/waiting-copies.ts';
import { WorkerParking } from './parking/worker-parking.ts';
import { RabbitControl } from './control/rabbit-control.ts';
import { openWorkerPublisher, type RabbitWorkerPublisher } from './worker-publisher.ts';
import { DeclaredQueues } from './declarations/declared-queues.ts';

/**
 * RabbitMQ closes the channel of a message that is not acknowledged within 30 minutes, and redelivers it. So a long
 * task's message is acknowledged after this time. From then on only Redis has it.
 */
const ACKNOWLEDGE_AFTER_MS = 10 * 60_000;
const ACK_CHECK_INTERVAL_MS = 30_000;
/**
 * The worker normally checks Redis for requeued messages before it takes one from RabbitMQ. For this long after a check
 * has found none, it skips the check for a message that wakes it. That saves each step of a chain a round trip. The
 * script that records the message still enforces the queue's limits and the pod's cordon.
 */
const SKIP_REDIS_CLAIM_MS = 50;
/**
 * Tags of messages from RabbitMQ start here. Messages that were requeued through Redis are older, so they get the lower
 * numbers.
 */
const FIRST_TAG_NUMBER = 1e12;

export interface RabbitConsumerOptions extends Omit<RedisConsumerOptions, 'workerPublisher'> {
  readonly transport: AmqpTransport;
  readonly resultPrefix: string;
  readonly acknowledgeAfterMs?: number;
  /** The queues with `inFlightRecord: Synchronous`. */
  readonly synchronousQueues?: readonly string[];
}

export interface RabbitConsumer extends Consumer {
  /**
   * Call it when Redis has no record of these tags. Returns those whose messages now belong to other workers. Redis had
   * only lost the others, and they are recorded again.
   */
  findLost(tags: readonly string[]): Promise<readonly string[]>;
  /** Closes the consumer. Resolves when RabbitMQ has received all acknowledgements. */
  end(): Promise<void>;
}

/** Opens a consumer that combines RabbitMQ with a Redis consumer for requeued and parked messages. */
export async function openRabbitConsumer(options: RabbitConsumerOptions): Promise<RabbitConsumer> {
  const taken = new ClaimedMessages({ ...options, keys: new BrokerKeys(options.prefix) });
  const workerPublisher = openWorkerPublisher(options, taken);
  const returned = await openRedisConsumer({ ...options, workerPublisher });
  return new ConsumerOnRabbit(options, returned, taken, workerPublisher);
}

class ConsumerOnRabbit implements RabbitConsumer {
  readonly incarnation: string;
  readonly schedule: RabbitWorkerSchedule;
  readonly #redisConsumer: RedisConsumer;
  readonly #declaredQueues: DeclaredQueues;
  readonly #feed: AmqpFeed;
  readonly #control: RabbitControl;
  readonly #claimed: ClaimedMessages;
  readonly #publisher: RabbitWorkerPublisher;
  readonly #parking: WorkerParking;
  readonly #locks: SingleActiveLocks;
  readonly #outage: RedisOutage;
  readonly #expiring: ExpiringMembers;
  readonly #waitingCopies = new WaitingCopies<ClaimedMessage>((message) => this.#requeueToRabbit([message]));
  readonly #acknowledgeAfterMs: number;
  /** Messages that were claimed from Redis, until it is known which of them are copies. */
  #unchecked: readonly Delivery[] = [];
  /** Messages from RabbitMQ that Redis has not recorded yet. */
  #unconfirmed: readonly ClaimedMessage[] = [];
  #nextTagNumber = FIRST_TAG_NUMBER;
  #skipRedisUntilMs = 0;
  #isWokenByMessage = false;
  #cancelAckCheck: () => void = () => undefined;

  constructor(
    options: RabbitConsumerOptions,
    returned: RedisConsumer,
    taken: ClaimedMessages,
    publisher: RabbitWorkerPublisher,
  ) {
    this.incarnation = returned.incarnation;
    this.#redisConsumer = returned;
    this.#claimed = taken;
    this.#publisher = publisher;
    this.schedule = new RabbitWorkerSchedule(returned.schedule, taken, options);
    this.#declaredQueues = new DeclaredQueues(options);
    this.#feed = taken.feed;
    this.#parking = new WorkerParking({ ...options, feed: taken.feed, parker: returned.incarnation });
    const onChange = (queues: readonly string[]): void => {
      this.#parking.takeFrom(queues);
      // This also ends `awaitWork`, so that the worker waits for the right queues from now on.
      returned.takeFrom(queues);
    };
    const hasMessageOf = (queue: string): boolean => [...taken.byTag.values()].some((each) => each.queue === queue);
    this.#locks = new SingleActiveLocks({ ...options, incarnation: returned.incarnation, hasMessageOf, onChange });
    this.#expiring = new ExpiringMembers(options.transport);
    this.#control = new RabbitControl(options);
    this.#outage = new RedisOutage({
      client: options.client,
      keys: new BrokerKeys(options.prefix),
      claimed: taken,
      tag: (delivery) => this.#tagged(delivery),
      mayClaim: () => !returned.isCordoned && !returned.isFreeingSlots,
      closedQueues: () => queuesThatNeedRedis(options, returned),
    });
    this.#acknowledgeAfterMs = options.acknowledgeAfterMs ?? ACKNOWLEDGE_AFTER_MS;
    this.#acknowledgeOld();
  }

  get isCordoned(): boolean {
    return this.#redisConsumer.isCordoned;
  }

  get isFreeingSlots(): boolean {
    return this.#redisConsumer.isFreeingSlots;
  }

  get isUnlimited(): boolean {
    return this.#redisConsumer.isUnlimited === true && !this.#outage.isOn;
  }

  get isDrained(): boolean {
    return this.#redisConsumer.isDrained === true && !this.isCordoned && !this.#outage.isOn && this.#feed.isDrained;
  }

  async claim(maxMessages: number, runningTasks = 0): Promise<readonly Delivery[]> {
    if (!this.#outage.isOn) {
      try {
        const late = await this.#confirm(true);
        return late.length > 0 ? late : await this.#locks.withLocks(() => this.#claim(maxMessages, runningTasks));
      } catch (error) {
        if (!(await this.#outage.check())) throw error;
      }
    }
    this.#unconfirmed = this.#outage.adopt(this.#unconfirmed);
    return this.#outage.claim(maxMessages);
  }

  async #claim(maxMessages: number, runningTasks: number): Promise<readonly Delivery[]> {
    if (this.#unchecked.length === 0) this.#unchecked = await this.#claimFromRedis(maxMessages, runningTasks);
    const returned = await this.#withoutCopies(this.#unchecked);
    this.#unchecked = [];
    if (this.#redisConsumer.isCordoned || this.#redisConsumer.isFreeingSlots) return returned;
    const maxConcurrency = Math.min(...returned.map(({ suspicion }) => suspicion?.atOnce ?? Infinity));
    const freeSlots = Math.min(maxMessages, maxConcurrency - runningTasks) - returned.length;
    if (freeSlots <= 0) return returned;
    try {
      return [...returned, ...(await this.#takeFromRabbit(freeSlots))];
    } catch (error) {
      if (returned.length === 0) throw error;
      return returned;
    }
  }

  async settle(batch: readonly Settlement[]): Promise<void> {
    if (this.#outage.isOn) {
      this.#outage.settle(batch);
      return;
    }
    try {
      await this.#settle(batch);
    } catch (error) {
      await this.#outage.check();
      throw error;
    }
  }

  async #settle(batch: readonly Settlement[]): Promise<void> {
    const requeued = batch.flatMap(({ tag, publications }) => this.#claimed.findRequeued(tag, publications));
    await this.#claimed.recordEnded(requeued, overSeconds.notOver);
    // If the settlement only acknowledges, the end is recorded first, because a copy may be claimed as soon as the
    // message has no holder.
    await this.#claimed.recordEndsWithoutProof(batch.filter(isAckOnly));
    await this.#redisConsumer.settle(batch);
    await this.#claimed.recordEndsWithoutProof(batch.filter((each) => !isAckOnly(each)));
    const over = batch.filter(dropsLaterCopies).flatMap(({ tag }) => this.#claimed.find(tag));
    this.#claimed.release(
      batch.flatMap(({ tag }) => this.#claimed.find(tag)),
      new Set(over.filter((each) => !requeued.includes(each))),
    );
  }

  publishAhead({ tag, publications, isRetry = false }: Settlement): void {
    // A retry must wait for its stored state, and a requeued message for the record that it is not a copy.
    if (publications.length === 0 || isRetry || this.#claimed.findRequeued(tag, publications).length > 0) return;
    this.#publisher.sendAhead(publications);
  }

  async requeue(unstarted: readonly Delivery[]): Promise<void> {
    const deliveries = this.#outage.requeueUnrecorded(unstarted);
    // Requeue through Redis, because RabbitMQ may already have delivered a message to another worker, which dropped it
    // as a copy.
    await this.#redisConsumer.requeue(deliveries);
    this.#claimed.release(deliveries.flatMap(({ tag }) => this.#claimed.find(tag)));
  }

  get throttle(): Throttle | undefined {
    return this.#redisConsumer.throttle;
  }

  get survivors(): RunningPrimaries | undefined {
    return this.#redisConsumer.survivors;
  }

  endPrimary(end: PrimaryEnd): Promise<void> {
    return this.#redisConsumer.endPrimary(end);
  }

  takeFrom(queues: readonly string[]): void {
    // A task that is sent to a queue that does not exist is lost. Celery also declares the queue at this point.
    for (const queue of queues) this.#declaredQueues.prepare({ queue }).catch(() => undefined);
    this.#locks.takeFrom(queues);
  }

  screenWith(willRun: (message: TaskMessage) => boolean): void {
    this.#outage.willRun = willRun;
  }

  drain(): void {
    this.#locks.drain();
  }

  async awaitWork(signal: AbortSignal): Promise<void> {
    if (this.#outage.isOn) return this.#outage.awaitWork(signal);
    if (this.#redisConsumer.isCordoned || this.#redisConsumer.isFreeingSlots)
      return this.#redisConsumer.awaitWork(signal);
    const end = new AbortController();
    const either = AbortSignal.any([signal, end.signal]);
    const shut = [...this.#redisConsumer.left].filter(([, { count }]) => count === 0).map(([queue]) => queue);
    const wakes = async (source: Promise<void>, isMessage: boolean): Promise<void> => {
      await source;
      if (!either.aborted) this.#isWokenByMessage = isMessage;
      end.abort('woken');
    };
    await Promise.all([
      wakes(this.#redisConsumer.awaitWork(either), false),
      wakes(this.#feed.awaitWork(either, new Set(shut)), true),
      this.#waitingCopies.isEmpty ? undefined : wakes(this.#waitingCopies.untilDue(either), false),
    ]);
  }

  serveRemoteControl(nodename: string, answer: ControlHandler): Promise<void> {
    return this.#control.listen(nodename, answer);
  }

  close(): void {
    void this.end();
  }

  findLost(tags: readonly string[]): Promise<readonly string[]> {
    return this.#outage.findLost(tags);
  }

  async end(): Promise<void> {
    this.#cancelAckCheck();
    this.#redisConsumer.close();
    this.#waitingCopies.clear();
    this.#expiring.close();
    await this.schedule.close();
    await this.#outage.close();
    for (const { tag } of this.#unconfirmed) this.#claimed.byTag.delete(tag);
    // Messages that were requeued through Redis must not be redelivered by RabbitMQ as well.
    await this.findLost([...this.#claimed.byTag.keys()]).catch(() => undefined);
    await Promise.all([this.#claimed.close(), this.#parking.close(), this.#control.close()]);
    await this.#locks.close();
  }

  async #claimFromRedis(maxMessages: number, runningTasks: number): Promise<readonly Delivery[]> {
    const isQuiet = this.#isWokenByMessage && processTimers.nowMs() < this.#skipRedisUntilMs;
    this.#isWokenByMessage = false;
    if (isQuiet) return [];
    this.#skipRedisUntilMs = 0;
    const returned = await this.#redisConsumer.claim(maxMessages, runningTasks);
    if (!this.isCordoned) this.#parking.update(this.#redisConsumer.parking);
    if (returned.length === 0 && this.#redisConsumer.isDrained === true && !this.isCordoned)
      this.#skipRedisUntilMs = processTimers.nowMs() + SKIP_REDIS_CLAIM_MS;
    return returned;
  }

  /**
   * Records the fetched messages in Redis. Returns those to run, and drops the others. If it fails, the next claim
   * repeats it.
   */
  async #confirm(isLate = false): Promise<readonly Delivery[]> {
    const messages = this.#unconfirmed;
    // In the meantime RabbitMQ may have redelivered them to another worker, which has finished them.
    const recorded = await this.#claimed.recorder.record(
      isLate ? messages.map((each) => ({ ...each, isAgain: true })) : messages,
    );
    this.#unconfirmed = [];
    this.#requeueToRabbit(messages.filter((_each, at) => ['Shut', 'Park'].includes(recorded[at]?.verdict ?? '')));
    return messages.flatMap((message, at) => {
      const { tag, queue } = message;
      const { verdict, text } = recorded[at] ?? { verdict: 'Run', text: message.text };
      if (verdict === 'Copy' || verdict === 'Ended') this.#claimed.ackOrRequeue([message], 'Done');
      if (verdict === 'Held') this.#waitingCopies.add(message);
      if (verdict !== 'Run' && verdict !== 'Withdrawn') this.#claimed.byTag.delete(tag);
      if (!this.#claimed.byTag.has(tag)) return [];
      if (text !== message.text) this.#claimed.byTag.set(tag, { ...message, text });
      return [{ tag, queue, text, ...(verdict === 'Withdrawn' ? { isWithdrawn: true } : {}) }];
    });
  }

  async #takeFromRabbit(freeSlots: number): Promise<readonly Delivery[]> {
    if (!this.#waitingCopies.isEmpty) {
      // RabbitMQ has requeued those whose channel has closed.
      const due = this.#waitingCopies.takeDue(freeSlots).filter((each) => this.#claimed.isAtRabbit(each));
      this.#unconfirmed = due.map((each) => this.#claimed.add(each));
      const awaited = await this.#confirm();
      if (awaited.length > 0) return awaited;
    }
    const left = [...this.#redisConsumer.left].map(([queue, { count }]) => [queue, count] as const);
    const deliveries = await this.#feed
      .take(freeSlots, new Map(left), this.#redisConsumer.weights)
      .catch((error: unknown) => {
        this.#locks.onConsumeFailure(error);
        throw error;
      });
    this.#unconfirmed = deliveries.map((delivery) => this.#tagged(delivery));
    return this.#confirm();
  }

  /** Drops messages from Redis that RabbitMQ has also delivered to another worker. */
  async #withoutCopies(returned: readonly Delivery[]): Promise<readonly Delivery[]> {
    if (returned.length === 0) return returned;
    const again = returned.map(({ tag, queue, text, isLined = false }) => {
      const isAgain = !isLined || mayBeCopy({ text });
      return this.#claimed.add({ tag, queue, text, isAgain, isLined: !isAgain, isParked: isLined });
    });
    const recorded = await this.#claimed.recorder.record(again);
    const mayRun = (at: number): boolean => recorded[at]?.verdict === 'Run' || recorded[at]?.verdict === 'Withdrawn';
    const surplus = again.filter((_each, at) => !mayRun(at));
    const nothing = { publications: [], results: [], deadLetters: [] };
    if (surplus.length > 0) await this.#redisConsumer.settle(surplus.map(({ tag }) => ({ ...nothing, tag })));
    for (const { tag } of surplus) this.#claimed.byTag.delete(tag);
    return returned.filter((_each, at) => mayRun(at));
  }

  #tagged(delivery: AmqpDelivery): ClaimedMessage {
    const { queue, text } = delivery;
    const tag = `${workerTagPrefix(this.incarnation)}${queue}:${this.#nextTagNumber}`;
    this.#nextTagNumber += 1;
    this.#expiring.see(delivery);
    const isAgain = mayBeCopy(delivery);
    return this.#claimed.add({ tag, queue, text, isAgain, delivery, isStillOurs: () => this.#feed.stillHas(delivery) });
  }

  /** Requeues messages in RabbitMQ that no worker may run now. */
  #requeueToRabbit(shut: readonly ClaimedMessage[]): void {
    if (shut.length > 0) this.#skipRedisUntilMs = 0;
    for (const { tag } of shut) this.#claimed.byTag.delete(tag);
    this.#claimed.ackOrRequeue(shut, 'Back');
  }

  #acknowledgeOld(): void {
    this.#cancelAckCheck = processTimers.after(Math.min(ACK_CHECK_INTERVAL_MS, this.#acknowledgeAfterMs), () => {
      const before = processTimers.nowMs() - this.#acknowledgeAfterMs;
      const unconfirmed = new Set(this.#unconfirmed);
      const old = [...this.#claimed.byTag.values()].filter((each) => each.atMs <= before && !unconfirmed.has(each));
      const recorded = old.filter((each) => !this.#outage.lacksRecord(each));
      this.#claimed.ackOrRequeue(recorded, 'Done');
      this.#acknowledgeOld();
    });
  }
}

/** Those with limits or keys at the latest claim, those whose single active consumer has a lock, and synchronous ones. */
function queuesThatNeedRedis(options: RabbitConsumerOptions, { left, parking }: RedisConsumer): ReadonlySet<string> {
  const { transport, synchronousQueues = [] } = options;
  const keyed = parking.map(({ queue }) => queue);
  return new Set([...left.keys(), ...keyed, ...transport.singleActiveQueues, ...synchronousQueues]);
}
