// Lets a TypeScript worker on RabbitMQ run plain tasks with an ignored result while the results Redis is unavailable, as a
// Celery worker does. They begin unrecorded, and Redis learns of them when it is back. All other messages wait here,
// unacknowledged. `on_rabbitmq/redis_outage.py` has the same rules.
import type { Redis } from 'ioredis';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { withoutCredentials } from '#core/connection/credentials.ts';
import { isTemporaryRefusal } from '#core/connection/temporary-refusals.ts';
import { decompressedText } from '../../../compression/decompress.ts';
import { isCredentialError } from '../../../credential-rotation.ts';
import { abortableSleep, processTimers } from '../../../process-timers.ts';
import { BrokerUnavailable, type Delivery, type Settlement } from '../../broker.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import type { AmqpDelivery } from '../amqp/amqp-transport.ts';
import type { ClaimedMessage, ClaimedMessages } from './claimed-messages.ts';
import { overSeconds, type FinishedMessage } from './in-flight-recorder.ts';
import { isAckOnly } from './settlement-kinds.ts';

const PROBE_INTERVAL_MS = 500;
/** How many messages that must not run yet a worker holds, in order to reach those behind them. */
const MAX_WAITING = 500;
const MAX_WAITING_CHARACTERS = 32 * 2 ** 20;
/** How many ends of unrecorded tasks wait for Redis. Their copies are dropped for seconds only. */
const MAX_UNRECORDED_ENDS = 1_000;

export interface RedisOutagePorts {
  readonly client: Redis;
  readonly keys: BrokerKeys;
  readonly claimed: ClaimedMessages;
  /** Gives a delivery its tag, and adds it to `claimed`. */
  readonly tag: (delivery: AmqpDelivery) => ClaimedMessage;
  /** These two go by what the worker has last heard from Redis. No task of a closed queue begins unrecorded. */
  readonly mayClaim: () => boolean;
  readonly closedQueues: () => ReadonlySet<string>;
}

export class RedisOutage {
  /** See `Consumer.screenWith`. */
  willRun: (message: TaskMessage) => boolean = () => true;
  readonly #ports: RedisOutagePorts;
  readonly #closed = new AbortController();
  /** Aborted when the outage ends. Undefined while there is none. */
  #current: AbortController | undefined;
  #isRecovering = false;
  #lastError: Error | undefined;
  /** Messages that wait for a slot, and those that wait for Redis. */
  readonly #ready: ClaimedMessage[] = [];
  readonly #waiting: ClaimedMessage[] = [];
  /** The tags of running tasks that Redis does not know. RabbitMQ has their only copy. */
  readonly #unrecorded = new Set<string>();
  /** Messages that Redis may have recorded after all. */
  readonly #inDoubt = new WeakSet<ClaimedMessage>();
  readonly #ended: FinishedMessage[] = [];

  constructor(ports: RedisOutagePorts) {
    this.#ports = ports;
  }

  get isOn(): boolean {
    return this.#current !== undefined;
  }

  /** Such a message must not be acknowledged before its task has ended. */
  lacksRecord(message: ClaimedMessage): boolean {
    return this.#unrecorded.has(message.tag) || this.#waiting.includes(message) || this.#ready.includes(message);
  }

  /** Call it after an error. Resolves to whether Redis is unavailable. */
  async check(): Promise<boolean> {
    if (!this.isOn && (await this.#isUnavailable()) && this.#current === undefined) {
      this.#current = new AbortController();
      void this.#recover();
    }
    return this.isOn;
  }

  /** Takes those of these messages that may run. Redis may have recorded them, if only its reply was lost. */
  adopt(unconfirmed: readonly ClaimedMessage[]): readonly ClaimedMessage[] {
    if (unconfirmed.length === 0 || !this.#mayTake()) return unconfirmed;
    const closed = this.#ports.closedQueues();
    const mayRun = unconfirmed.filter((each) => !closed.has(each.queue) && this.#needsNoRedis(each));
    this.#ready.push(...mayRun);
    for (const each of mayRun) this.#inDoubt.add(each);
    return unconfirmed.filter((each) => !mayRun.includes(each));
  }

  async claim(maxMessages: number): Promise<readonly Delivery[]> {
    const { claimed, closedQueues, tag } = this.#ports;
    if (this.#ready.length === 0 && this.#mayTake()) {
      const remaining = new Map([...closedQueues()].map((queue) => [queue, 0]));
      // More than the free slots, because a surplus message would be requeued, and then have to wait as a redelivery.
      this.#ready.push(...(await claimed.feed.take(maxMessages + 1, remaining)).map(tag));
      if (!this.isOn || this.#isRecovering) this.#requeueHeld();
    }
    const begun: ClaimedMessage[] = [];
    for (const each of this.#ready.splice(0, maxMessages)) {
      // RabbitMQ has already requeued the messages of a closed channel.
      if (!claimed.isAtRabbit(each)) this.#requeue([each]);
      else (this.#needsNoRedis(each) ? begun : this.#waiting).push(each);
    }
    for (const each of begun) this.#unrecorded.add(each.tag);
    return begun.map((each) => ({ tag: each.tag, queue: each.queue, text: each.text }));
  }

  async awaitWork(signal: AbortSignal): Promise<void> {
    if (this.#current === undefined || this.#ready.length > 0) return;
    const either = AbortSignal.any([signal, this.#current.signal]);
    if (this.#mayTake()) return this.#ports.claimed.feed.awaitWork(either, this.#ports.closedQueues());
    await abortableSleep(processTimers, PROBE_INTERVAL_MS, either).catch(() => undefined);
  }

  /** Acknowledges tasks that have ended without anything to store. Throws `BrokerUnavailable` for all others. */
  settle(batch: readonly Settlement[]): void {
    const { claimed } = this.#ports;
    const ended = batch.filter(isAckOnly).flatMap(({ tag }) => claimed.find(tag));
    if (ended.length < batch.length || ended.some(({ delivery, isAgain }) => delivery === undefined || isAgain))
      // The worker then settles each of them separately.
      throw new BrokerUnavailable(
        `the results Redis is unavailable: ${withoutCredentials(this.#lastError?.message ?? '')}`,
        { cause: this.#lastError, isOfOneQueue: true },
      );
    for (const each of ended) {
      const isUnknown = this.#unrecorded.delete(each.tag) && !this.#inDoubt.has(each);
      const seconds = claimed.isAtRabbit(each) ? overSeconds.usual : overSeconds.unheard;
      if (!isUnknown || this.#ended.length < MAX_UNRECORDED_ENDS) this.#recordLater(each, seconds);
    }
    claimed.acknowledgeEnded(ended);
  }

  /** Requeues those of these messages that only RabbitMQ has. Returns the others. */
  requeueUnrecorded(deliveries: readonly Delivery[]): readonly Delivery[] {
    const recorded = deliveries.filter(({ tag }) => !this.#unrecorded.has(tag));
    this.#requeue(deliveries.flatMap(({ tag }) => (this.#unrecorded.has(tag) ? this.#ports.claimed.find(tag) : [])));
    return recorded;
  }

  /** See `RabbitConsumer.findLost`. It also records the tasks that have begun unrecorded. */
  async findLost(tags: readonly string[]): Promise<readonly string[]> {
    const { claimed } = this.#ports;
    for (const each of tags.flatMap((tag) => claimed.find(tag))) this.#inDoubt.add(each);
    const lost = await claimed.findLost(tags);
    for (const tag of tags) this.#unrecorded.delete(tag);
    return lost;
  }

  async close(): Promise<void> {
    this.#closed.abort();
    this.#requeueHeld();
    await this.#writeEnds().catch(() => undefined);
  }

  #mayTake(): boolean {
    const characters = this.#waiting.reduce((sum, { text }) => sum + text.length, 0);
    const hasRoom = this.#waiting.length < MAX_WAITING && characters < MAX_WAITING_CHARACTERS;
    return hasRoom && !this.#isRecovering && this.#ports.mayClaim();
  }

  #recordLater({ tag, call, queue }: ClaimedMessage, seconds: number): void {
    this.#ended.push({ tag, call, queue, overSeconds: seconds, leavesBook: true });
  }

  #requeue(messages: readonly ClaimedMessage[]): void {
    for (const each of messages) {
      this.#ports.claimed.byTag.delete(each.tag);
      this.#unrecorded.delete(each.tag);
      if (this.#inDoubt.has(each)) this.#recordLater(each, overSeconds.notOver);
    }
    this.#ports.claimed.ackOrRequeue(messages, 'Back');
  }

  #requeueHeld(): void {
    this.#requeue([...this.#ready.splice(0), ...this.#waiting.splice(0)]);
  }

  /** A write, since a server may refuse only those. A full Redis and rejected credentials are no outage. */
  async #isUnavailable(): Promise<boolean> {
    try {
      await this.#ports.client.hdel(this.#ports.keys.unacked, '');
      return false;
    } catch (error) {
      this.#lastError = error as Error;
      return isTemporaryRefusal(error) || !(this.#lastError.name === 'ReplyError' || isCredentialError(error));
    }
  }

  async #writeEnds(): Promise<void> {
    while (this.#ended.length > 0) {
      const ended = [...this.#ended];
      await this.#ports.claimed.recorder.finish(ended);
      this.#ended.splice(0, ended.length);
    }
  }

  /** The ends are written before the next ordinary claim, which would requeue their messages as orphans. */
  async #recover(): Promise<void> {
    const { signal } = this.#closed;
    while (!signal.aborted && !(await this.#tryToRecover()))
      await abortableSleep(processTimers, PROBE_INTERVAL_MS, signal).catch(() => undefined);
  }

  async #tryToRecover(): Promise<boolean> {
    if (await this.#isUnavailable()) return false;
    this.#isRecovering = true;
    try {
      do {
        this.#requeueHeld();
        await this.findLost([...this.#unrecorded]);
        await this.#writeEnds();
      } while (this.#ended.length + this.#ready.length > 0);
    } catch {
      return false;
    } finally {
      this.#isRecovering = false;
    }
    this.#current?.abort('recovered');
    this.#current = undefined;
    return true;
  }

  #needsNoRedis({ text, isAgain }: ClaimedMessage): boolean {
    if (isAgain || text.length > MAX_WAITING_CHARACTERS) return false;
    const decoded = decodeTaskMessage(text, (type, body) => decompressedText(type, Buffer.from(body, 'base64')));
    if (!decoded.ok) return false;
    const { ignoreResult, eta, embed, headers } = decoded.value;
    const hasOwnHeader = [...headers.keys()].some((name) => name.startsWith('arpeggio_'));
    const hasSuccessors = embed.chord !== undefined || embed.chain.length + embed.callbacks.length > 0;
    return ignoreResult === true && eta === null && !hasOwnHeader && !hasSuccessors && this.willRun(decoded.value);
  }
}
