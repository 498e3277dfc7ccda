// The `Consumer` of a TypeScript worker on Redis: it takes, acknowledges and requeues messages, and waits for new ones.
// A worker on RabbitMQ uses it too, for the messages that wait in Redis: requeued ones, and those in per-key queues.
//
// If a reply from Redis is lost, Redis may list messages for this worker that never reached it. So after a lost reply
// or a reconnect, the consumer requeues every listed message that the worker does not have.
import type { Redis } from 'ioredis';
import { ChurnMap } from '#core/base/churn-map.ts';
import type { PriorityLists } from '#core/celery/queue-key.ts';
import { isSuspicionCleared } from '#core/celery/headers/suspicion.ts';
import { EMPTY_KEYED_POLL_MS } from '#core/queues/traffic/key-rules.ts';
import { writeBounded } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { Consumer, ControlHandler, Delivery, Settlement } from '../broker.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { byClaimOrder, parseTag, podTagPrefix } from '../delivery-tag.ts';
import type { RunningPrimaries, PrimaryEnd } from '../keyed-queues/key-queues.ts';
import { RedisKeyQueues } from '../keyed-queues/redis-key-queues.ts';
import { clearSuspectsLua, listTagsLua, requeueLua } from '../lua-scripts.ts';
import { messagePriority } from '../message-text.ts';
import { afterStoring, type WorkerSchedule } from '../schedule.ts';
import { CallReports } from '../throttling/call-reports.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { readTags, readUnackedEntries } from './in-flight/unacked-entries.ts';
import {
  emptyClaimResult,
  RedisClaims,
  type QueueAllowance,
  type KeyedQueueParking,
} from './in-flight/redis-claims.ts';
import { QueueLists } from './queue-lists.ts';
import { RedisControl, type RedisControlOptions } from './control/redis-control.ts';
import { RedisSchedule } from './redis-schedule.ts';
import { RedisSettlements, type WorkerPublisher, type ResultsLocation } from './redis-settlements.ts';
import { QueueWatcher } from './queue-watcher.ts';
import { messageInEntry } from './in-flight/requeue-target.ts';

const requeueScript = redisScript(requeueLua);
const listTags = redisScript(listTagsLua);
const clearSuspects = redisScript(clearSuspectsLua);

export interface RedisConsumerOptions extends Omit<RedisControlOptions, 'openSubscriber'> {
  /** Opens one more client for a blocking call or a subscription. */
  readonly openBlocking: () => Redis;
  /** The list names of Celery applications, if the connection defines them. */
  readonly priorityLists?: Partial<PriorityLists> | undefined;
  /** The wire names of the queues. */
  readonly queues: readonly string[];
  readonly podUid: string;
  readonly results: ResultsLocation;
  /** The publisher for RabbitMQ, if that is the broker. Redis then has only requeued and parked messages. */
  readonly workerPublisher?: WorkerPublisher;
}

export interface RedisConsumer extends Consumer {
  readonly schedule: WorkerSchedule;
  readonly isFreeingSlots: boolean;
  /** How many tasks may still be claimed from each queue that has limits, as of the latest claim. */
  readonly left: ReadonlyMap<string, QueueAllowance>;
  /**
   * Set if a queue has `perKey` or `unique`: after this time a claim may find a message although no list has received
   * one.
   */
  readonly againMs: number | undefined;
  /** With RabbitMQ: the queues that had `perKey` or `unique` at the latest claim. */
  readonly parking: readonly KeyedQueueParking[];
  /** The weights of queues that have one. */
  readonly weights: ReadonlyMap<string, number>;
}

/** Registers a new worker process of this pod. From then on all earlier ones count as dead. */
export async function openRedisConsumer(options: RedisConsumerOptions): Promise<RedisConsumer> {
  const counter = new BrokerKeys(options.prefix).incarnationCounter(options.podUid);
  const [n] = await withBrokerErrors(writeBounded(options.client, [['INCR', counter]]));
  const lists = new QueueLists(options);
  await lists.learn(options.queues);
  return new ConsumerOnRedis(options, lists, `${options.podUid}.${Number(n)}`);
}

/** A task that is retried or put back may fare better with another worker, which a pipelined claim would always beat. */
function sendsTaskAgain({ isRetry, publications, results }: Settlement): boolean {
  return isRetry === true || (publications.length > 0 && results.length === 0);
}

/** What the latest claim left in the keyed queues. On RabbitMQ they may have messages that are not parked yet. */
function keyedStateOf({ againMs, parking }: RedisConsumer): 'NotKeyed' | 'Empty' | 'Pending' {
  if (againMs === undefined) return 'NotKeyed';
  return againMs === EMPTY_KEYED_POLL_MS && parking.length === 0 ? 'Empty' : 'Pending';
}

class ConsumerOnRedis implements RedisConsumer {
  readonly incarnation: string;
  readonly schedule: WorkerSchedule;
  readonly throttle: CallReports;
  isCordoned = false;
  isDrained = false;
  isFreeingSlots = false;
  readonly #options: RedisConsumerOptions;
  readonly #keys: BrokerKeys;
  readonly #lists: QueueLists;
  #wake: QueueWatcher;
  readonly #control: RedisControl;
  readonly #settlements: RedisSettlements;
  readonly #claims: RedisClaims;
  readonly #keyQueues: RedisKeyQueues;
  /**
   * The tags of claimed messages that are neither settled nor requeued. The tag of a suspect maps to the worker death
   * in question.
   */
  readonly #inFlight = new ChurnMap<string, string | undefined>();
  #nextTagNumber = 0;
  /** Whether the latest claim got no reply. It may have claimed messages, or may still do so. */
  #isReplyMissing = false;
  /** Whether `unacked` may list messages for this worker that it does not have: see `#requeueOrphans`. */
  #mayHaveOrphans = false;
  /** Whether the latest claim found only messages that this worker may not run now. */
  #isBlocked = false;
  /** Whether the latest claim met no limit of a queue, no suspect, and no empty keyed queue. */
  #mayPipeline = false;
  #hasNoRules = false;
  left: ReadonlyMap<string, QueueAllowance> = new Map();
  parking: readonly KeyedQueueParking[] = [];
  againMs: number | undefined;

  constructor(options: RedisConsumerOptions, lists: QueueLists, incarnation: string) {
    this.#options = options;
    this.#keys = new BrokerKeys(options.prefix);
    this.incarnation = incarnation;
    this.#lists = lists;
    this.throttle = new CallReports(options);
    this.#claims = new RedisClaims({
      ...options,
      keys: this.#keys,
      lists,
      incarnation,
      parks: 'workerPublisher' in options,
    });
    this.#keyQueues = new RedisKeyQueues({ ...options, lists });
    this.#settlements = new RedisSettlements({ ...options, keys: this.#keys, lists });
    const schedule = new RedisSchedule({ ...options, lists, sendDue: options.workerPublisher?.sendDue });
    this.schedule = afterStoring(schedule, (tags) => {
      for (const tag of tags) this.#inFlight.delete(tag);
    });
    options.client.on('ready', () => (this.#mayHaveOrphans = true));
    this.#control = new RedisControl({ ...options, openSubscriber: options.openBlocking });
    this.#wake = this.#watch(options.queues);
  }

  #watch(queues: readonly string[]): QueueWatcher {
    const claims = 'workerPublisher' in this.#options ? undefined : this.#claims;
    return new QueueWatcher({ ...this.#options, keys: this.#keys, lists: this.#lists, queues, claims });
  }

  get weights(): ReadonlyMap<string, number> {
    return this.#claims.weights;
  }

  takeFrom(queues: readonly string[]): void {
    this.#claims.stopWatching();
    this.#claims.queues = queues;
    // A caller that waits on the old watcher claims once more, and then waits on the new one.
    this.#wake.close();
    this.#wake = this.#watch(queues);
  }

  async claim(maxMessages: number, atWork = 0, isAhead?: boolean): Promise<readonly Delivery[]> {
    await this.#requeueOrphans();
    const first = this.#nextTagNumber;
    // The tag numbers count as used before the reply arrives, because a call whose reply is lost may have used them.
    this.#nextTagNumber += maxMessages;
    this.#isReplyMissing = true;
    const claimed = await this.#claims.claimMessages({ most: maxMessages, first, atWork, isAhead });
    this.#isReplyMissing = false;
    this.isCordoned = claimed === undefined;
    const { deliveries, leavesSome, isFreeingSlots, left, againMs, parking, throttles } = claimed ?? emptyClaimResult;
    this.throttle.learn(throttles);
    this.left = left;
    this.parking = parking;
    this.againMs = againMs;
    this.isFreeingSlots = isFreeingSlots;
    this.#isBlocked = leavesSome && deliveries.length === 0;
    const isLimited = leavesSome || left.size > 0 || deliveries.some(({ suspicion }) => suspicion !== undefined);
    const state = isLimited ? 'Limited' : keyedStateOf(this);
    // A worker claims from an empty keyed queue anyway when a task has ended, so a pipelined claim would be a second one.
    this.#mayPipeline = ['NotKeyed', 'Pending'].includes(state);
    this.#hasNoRules = state === 'NotKeyed';
    this.isDrained = deliveries.length < maxMessages && ['NotKeyed', 'Empty'].includes(state);
    for (const { tag, suspicion } of deliveries) this.#inFlight.set(tag, suspicion?.death);
    return deliveries;
  }

  get isUnlimited(): boolean {
    return this.#hasNoRules && !this.isCordoned;
  }

  get canEndSteps(): boolean {
    return this.#settlements.sharesServer;
  }

  canPipelineClaim(batch: readonly Settlement[]): boolean {
    return this.#mayPipeline && !this.isCordoned && this.#settlements.isOneCall(batch) && !batch.some(sendsTaskAgain);
  }

  /** Only a worker with no other task skips the wake-up for its next step. A busy one lets idle workers compete for it. */
  #sendsToItself([only]: readonly Settlement[]): boolean {
    const [next, another] = this.#inFlight.size === 1 ? (only?.publications ?? []) : [];
    return next !== undefined && another === undefined && this.#claims.queues.includes(next.queue);
  }

  async settle(batch: readonly Settlement[]): Promise<void> {
    const performing = this.#settlements.perform(batch);
    if (this.#sendsToItself(batch) && this.canPipelineClaim(batch)) this.#wake.wakeNow();
    const declined = new Set(await performing);
    for (const { step } of declined) step?.onDeclined();
    const deaths: string[] = [];
    for (const { tag, publications } of batch.filter((each) => !declined.has(each))) {
      if (tag === undefined) continue;
      const death = this.#inFlight.get(tag);
      this.#inFlight.delete(tag);
      this.#wake.onTaskEnded();
      if (death !== undefined && isSuspicionCleared(publications)) deaths.push(death);
    }
    if (deaths.length > 0) await this.#clearSuspects(deaths);
  }

  get survivors(): RunningPrimaries {
    return this.#keyQueues;
  }

  endPrimary(end: PrimaryEnd): Promise<void> {
    return this.#keyQueues.endPrimary(end);
  }

  /** Clears suspects that did not kill the worker. If this fails, they remain suspects for a day at most. */
  async #clearSuspects(deaths: readonly string[]): Promise<void> {
    await clearSuspects.run(this.#options.client, [this.#keys.deaths], deaths).catch(() => undefined);
  }

  async requeue(deliveries: readonly Delivery[]): Promise<void> {
    if (deliveries.length === 0) return;
    // The tags are dropped even if the server does not get the request, since this worker will not run these messages.
    for (const { tag } of deliveries) this.#inFlight.delete(tag);
    const args = deliveries.toReversed().flatMap(({ tag, queue, text }) => {
      return [tag, this.#lists.listFor(queue, messagePriority(text)), this.#keys.wakeList(queue), text];
    });
    const recordKeys = [this.#keys.unacked, this.#keys.unackedIndex];
    await withBrokerErrors(requeueScript.run(this.#options.client, recordKeys, args)).catch(this.#flagOrphansAndThrow);
  }

  /**
   * If a server refuses writes but keeps the connection, no reconnect triggers the repair. This makes the next claim do
   * it.
   */
  readonly #flagOrphansAndThrow = (error: unknown): never => {
    this.#mayHaveOrphans = true;
    throw error;
  };

  awaitWork(signal: AbortSignal): Promise<void> {
    if (this.isCordoned || this.#isBlocked) return this.#wake.waitPassively(signal);
    const exhausted = [...this.left].filter(([, { count }]) => count === 0);
    return this.#wake.wait(signal, new Map(exhausted.map(([queue, { againMs }]) => [queue, againMs])), this.againMs);
  }

  serveRemoteControl(nodename: string, answer: ControlHandler): Promise<void> {
    return this.#control.listen(nodename, answer);
  }

  close(): void {
    this.#claims.stopWatching();
    this.#wake.close();
    this.#control.close();
  }

  /**
   * Requeues messages that Redis records for this worker although it does not have them. A claim whose reply was lost
   * may have claimed some. A server may also have lost its last second before a reconnect, and so forgotten that a
   * message was acknowledged, or that this pod's earlier process requeued it. Or an earlier requeue failed.
   */
  async #requeueOrphans(): Promise<void> {
    if (!this.#mayHaveOrphans && !this.#isReplyMissing) return;
    this.#mayHaveOrphans = false;
    await this.requeue(await this.#findOrphans().catch(this.#flagOrphansAndThrow));
    this.#isReplyMissing = false;
  }

  async #findOrphans(): Promise<readonly Delivery[]> {
    const { client, podUid, workerPublisher } = this.#options;
    const { unacked } = this.#keys;
    const incarnationNumber = Number(this.incarnation.slice(podUid.length + 1));
    const voidBelow = this.#isReplyMissing ? this.#nextTagNumber : undefined;
    const request = JSON.stringify({ void: this.#keys.voidedClaims(this.incarnation), voidBelow });
    await withBrokerErrors(listTags.run(client, [unacked], [request]));
    const recorded = await readTags(client, this.#keys, podTagPrefix(podUid));
    const isOrphan = (tag: string): boolean =>
      (parseTag(tag)?.n ?? Infinity) <= incarnationNumber &&
      !this.#inFlight.has(tag) &&
      workerPublisher?.hasTag(tag) !== true;
    const orphans: Delivery[] = [];
    for await (const part of readUnackedEntries(client, unacked, recorded.filter(isOrphan).sort(byClaimOrder)))
      orphans.push(
        ...part.map(([tag, entry]) => ({ tag, queue: parseTag(tag)?.queue ?? '', text: messageInEntry(entry) })),
      );
    return orphans;
  }
}
