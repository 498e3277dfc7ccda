/**
 * Lets only one TypeScript worker at a time take from a queue with `x-single-active-consumer`.
 *
 * RabbitMQ cannot ensure that by itself here: a worker consumes only while it has a free slot, so the active consumer would
 * change with each message. Workers therefore hold a lock in Redis, which lasts as long as their lease.
 */

import type { Redis } from 'ioredis';
import { processTimers } from '../../process-timers.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { answered } from '../redis/answered.ts';
import type { AmqpTransport, QueueWish } from './amqp-transport.ts';
import { hasSingleActiveConsumer } from './prepare-queue.ts';

/** How often a worker renews or asks for its locks, and how often one without such queues checks whether it has got any. */
const [LOCK_POLL_MS, ARGUMENTS_POLL_MS] = [1_000, 30_000];
/** A lock holds this long after its renewal even without a lease, which a starting worker may not have written yet. */
const LOCK_GRACE_MS = 5_000;
/** Only removes the locks of queues that nobody serves any more. An inline task may delay the renewal for long. */
const LOCK_EXPIRY_MS = 86_400_000;
/** A worker that cannot reach RabbitMQ leaves its locks to the others for this time. */
const STAND_DOWN_MS = 5_000;

/** KEYS: the lock. ARGV: the worker, the prefix of leases, and 1 to acquire or 0 to release. Returns 1 if it holds the lock. */
const setLock = redisScript(`
local holder = redis.call('GET', KEYS[1])
if ARGV[3] == '0' then
  if holder == ARGV[1] then redis.call('DEL', KEYS[1]) end
  return 0
end
if holder and holder ~= ARGV[1] then
  local isFresh = redis.call('PTTL', KEYS[1]) > ${LOCK_EXPIRY_MS - LOCK_GRACE_MS}
  if isFresh or redis.call('EXISTS', ARGV[2] .. holder) == 1 then return 0 end
end
redis.call('SET', KEYS[1], ARGV[1], 'PX', ${LOCK_EXPIRY_MS})
return 1
`);

export interface ActiveQueuesOptions {
  readonly transport: Pick<AmqpTransport, 'singleActiveQueues'>;
  readonly client: Redis;
  readonly prefix: string;
  readonly incarnation: string;
  readonly queues: readonly string[];
  /** Gets the queues from which the worker may take, whenever they change. */
  readonly onChange: (queues: readonly string[]) => void;
}

export class ActiveQueues {
  /** Set it while the worker is cordoned and runs no task. It then holds no lock. */
  isRetired = false;
  readonly #options: ActiveQueuesOptions;
  readonly #keys: BrokerKeys;
  readonly #held = new Set<string>();
  /** The queues for which the latest poll has asked for a lock. Undefined if the queues have changed since. */
  #polled: readonly string[] | undefined;
  #queues: readonly string[];
  #active: readonly string[];
  #standsDownUntilMs = 0;
  #polling: Promise<void> = Promise.resolve();
  #cancelPoll: () => void = () => undefined;
  #isClosed = false;

  constructor(options: ActiveQueuesOptions) {
    this.#options = options;
    this.#keys = new BrokerKeys(options.prefix);
    [this.#queues, this.#active] = [options.queues, options.queues];
  }

  /** Whether `poll` must succeed before the worker takes a message. */
  get isStale(): boolean {
    return this.#polled?.length !== this.#exclusive.length;
  }

  get #exclusive(): readonly string[] {
    return this.#queues.filter((queue) => this.#options.transport.singleActiveQueues.has(queue));
  }

  takeFrom(queues: readonly string[]): void {
    [this.#queues, this.#polled] = [queues, undefined];
    this.#active = this.#permitted();
    this.#options.onChange(this.#active);
  }

  /** Call it when RabbitMQ does not answer this worker. It may still answer others. */
  standDown(): void {
    this.#standsDownUntilMs = processTimers.nowMs() + STAND_DOWN_MS;
  }

  /** Acquires, renews and releases locks, now and periodically from then on. Throws `BrokerUnavailable`. */
  poll(): Promise<void> {
    const polled = this.#polling.then(() => this.#updateLocks());
    this.#polling = polled.catch(() => undefined).then(() => this.#schedulePoll());
    return polled;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cancelPoll();
    await this.poll().catch(() => undefined);
  }

  #schedulePoll(): void {
    this.#cancelPoll();
    if (this.#isClosed) return;
    const afterMs = this.#exclusive.length + this.#held.size > 0 ? LOCK_POLL_MS : ARGUMENTS_POLL_MS;
    this.#cancelPoll = processTimers.after(afterMs, () => void this.poll().catch(() => undefined));
  }

  async #updateLocks(): Promise<void> {
    const queues = this.#queues;
    if (!this.#isClosed) await this.#readArguments(queues);
    const exclusive = this.#exclusive;
    const mayHold = !this.#isClosed && !this.isRetired && processTimers.nowMs() >= this.#standsDownUntilMs;
    for (const queue of new Set([...exclusive, ...this.#held]))
      await this.#setLock(queue, mayHold && exclusive.includes(queue));
    if (queues === this.#queues) this.#polled = exclusive;
    const active = this.#permitted();
    if (this.#isClosed || active.join('\n') === this.#active.join('\n')) return;
    this.#active = active;
    this.#options.onChange(active);
  }

  /** The operator stores the arguments of each TaskQueue. AMQP has no way to ask for those of a queue. */
  async #readArguments(queues: readonly string[]): Promise<void> {
    const { client, transport } = this.#options;
    const texts = queues.length === 0 ? [] : await answered(client.hmget(this.#keys.wishes, ...queues));
    for (const [at, queue] of queues.entries()) {
      if (hasSingleActiveConsumer(JSON.parse(texts[at] ?? '{}') as Partial<QueueWish>))
        transport.singleActiveQueues.add(queue);
    }
  }

  async #setLock(queue: string, isWanted: boolean): Promise<void> {
    const { client, incarnation } = this.#options;
    const args = [incarnation, this.#keys.lease(''), Number(isWanted)];
    if ((await answered(setLock.run(client, [this.#keys.activeWorker(queue)], args))) === 1) this.#held.add(queue);
    else this.#held.delete(queue);
  }

  #permitted(): readonly string[] {
    const exclusive = this.#exclusive;
    return this.#queues.filter((queue) => this.#held.has(queue) || !exclusive.includes(queue));
  }
}
