// The client of the schedule in Redis, where messages wait for their countdown or eta without occupying a worker
// (`schedule.lua`). Workers store messages in it, and both they and the operator release those that are due to
// their queues.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { markRequeued } from '#core/celery/headers/redelivery.ts';
import { redisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import { scheduleLua } from '../lua-scripts.ts';
import { BrokerUnavailable, type Publication } from '../broker.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { messagePriority } from '../message-text.ts';
import type { EarlyMessage, ScheduleReading, StoreVerdict, UpcomingMessages, WorkerSchedule } from '../schedule.ts';
import { withBrokerErrors } from './broker-errors.ts';
import type { QueueLists } from './queue-lists.ts';

/** Maximum number of ids or queues in one call, so that it does not block the server for long. */
const NAME_BATCH_SIZE = 500;

const MAX_UPCOMING = 1_000;

const script = redisScript(scheduleLua);

/** Publishes messages to RabbitMQ. Says for each whether it arrived, or undefined if that is unknown. Never rejects. */
export type SendDue = (messages: readonly Publication[]) => Promise<readonly (boolean | undefined)[]>;

export interface RedisScheduleOptions {
  readonly client: Redis;
  readonly prefix: string;
  readonly lists: Pick<QueueLists, 'listFor'>;
  /** Set if RabbitMQ is the broker. */
  readonly sendDue?: SendDue | undefined;
}

/** A message in the schedule of a queue, with its entry id (`mark`). */
export interface ScheduledText {
  readonly mark: string;
  readonly text: string;
}

type LeasedMessage = readonly [queue: string, mark: string, text: string, wasLent: number];

/** Methods throw `BrokerUnavailable` and nothing else. */
export class RedisSchedule implements WorkerSchedule {
  readonly #options: RedisScheduleOptions;

  constructor(options: RedisScheduleOptions) {
    this.#options = options;
  }

  store(messages: readonly EarlyMessage[]): Promise<readonly StoreVerdict[]> {
    const { prefix, lists, sendDue } = this.#options;
    const { unacked, unackedIndex } = new BrokerKeys(prefix);
    const args = messages.flatMap(({ delivery: { queue, tag, text }, id, retries, eta, delayMs, isOnlyInRedis }) => {
      // Only RabbitMQ delivers copies. Two messages with one id and different etas are not copies, since Celery runs
      // both.
      const [list, copy] =
        sendDue === undefined ? [lists.listFor(queue, messagePriority(text)), tag] : ['', `${retries} ${eta}`];
      return [queue, list, id, copy, tag, Number(isOnlyInRedis === true), delayMs, text];
    });
    return this.#run('store', [unacked, unackedIndex, ...args]);
  }

  /** See `operations.noteHeld` in `schedule.lua`. */
  async noteHeld(queue: string, id: string, delayMs: number, isRepublished: boolean): Promise<void> {
    await this.#run('noteHeld', [queue, id, delayMs, Number(isRepublished)]);
  }

  release(queues: readonly string[]): Promise<number> {
    return queues.length === 0 ? Promise.resolve(Infinity) : this.#release(queues);
  }

  releaseAll(): Promise<number> {
    return this.#release([]);
  }

  async revoke(ids: readonly string[]): Promise<void> {
    await this.#runInBatches('revoke', ids);
  }

  /** `stamps` is the JSON of the argument of `revoke_by_stamped_headers`. */
  async revokeStamps(stamps: string): Promise<void> {
    await this.#run('revokeStamps', [stamps]);
  }

  /** Stores the arguments of a request that terminates tasks, for Celery workers that are draining. */
  async storeTermination(args: object): Promise<void> {
    await this.#run('storeTermination', [JSON.stringify(args)]);
  }

  listFor(nodename: string, queues: readonly string[]): Promise<readonly string[]> {
    return this.#run('inspect', [nodename, ...queues]);
  }

  /** Returns the ids that have a scheduled message. */
  async find(ids: Iterable<string>): Promise<readonly string[]> {
    return (await this.#runInBatches<readonly string[]>('find', [...ids])).flat();
  }

  /** Removes the messages with these ids, and returns the ids that it removed. */
  async withdraw(ids: Iterable<string>): Promise<readonly string[]> {
    return (await this.#runInBatches<readonly string[]>('withdraw', [...ids])).flat();
  }

  async setEnabled(queue: string, isOn: boolean): Promise<void> {
    await this.#run('turn', [queue, isOn ? 1 : 0]);
  }

  async setTrusted(queues: ReadonlyMap<string, boolean>): Promise<void> {
    await this.#run(
      'trust',
      [...queues].flatMap(([queue, isTrusted]) => [queue, isTrusted ? 1 : 0]),
    );
  }

  async count(queues: readonly string[]): Promise<ScheduleReading> {
    type Counts = readonly (readonly [string, number])[];
    type Held = readonly (readonly [queue: string, held: number, republished: number])[];
    type Reply = readonly [nextInMs: number, counts: Counts, off: readonly string[], held: Held];
    const replies = await (queues.length === 0
      ? Promise.all([this.#run<Reply>('count', [])])
      : this.#runInBatches<Reply>('count', queues));
    return {
      counts: new Map(replies.flatMap(([, counts]) => counts)),
      held: new Map(replies[0]?.[3].map(([queue, held]) => [queue, held])),
      republished: new Map(replies[0]?.[3].map(([queue, , republished]) => [queue, republished])),
      off: new Set(replies.flatMap(([, , off]) => off)),
      nextInMs: waitOf(replies[0]?.[0] ?? -1),
    };
  }

  async upcoming(queue: string, withinMs: number): Promise<UpcomingMessages> {
    const { client, prefix } = this.#options;
    const [seconds, micros] = await withBrokerErrors(client.time());
    const nowMs = Number(seconds) * 1_000 + Math.floor(Number(micros) / 1_000);
    const due = `${new BrokerKeys(prefix).schedule}due:${queue}`;
    const found = await withBrokerErrors(
      client.zrangebyscore(due, nowMs, nowMs + withinMs, 'WITHSCORES', 'LIMIT', 0, MAX_UPCOMING),
    );
    return { nowMs, dueAtMs: found.filter((_each, at) => at % 2 === 1).map(Number) };
  }

  async expiring(queue: string, withinMs: number): Promise<UpcomingMessages> {
    const [nowMs, dueAtMs, expiresAfterMs] = await this.#run<[number, number[], number[]]>('expiring', [
      queue,
      withinMs,
    ]);
    return { nowMs, dueAtMs, expiresAfterMs };
  }

  /** Returns one page of messages from `offset` on, in the order in which they are due. Empty if none remain. */
  async read(queue: string, offset: number, maxMessages: number): Promise<readonly ScheduledText[]> {
    const found = await this.#run<readonly (readonly [string, string])[]>('read', [queue, offset, maxMessages]);
    return found.map(([mark, text]) => ({ mark, text }));
  }

  async purge(queue: string): Promise<void> {
    while ((await this.#run<number>('drop', [queue])) > 0);
  }

  async #release(queues: readonly string[]): Promise<number> {
    const [nextInMs, receipt, leased] = await this.#run<readonly [number, string, readonly LeasedMessage[]]>(
      'release',
      queues,
    );
    if (leased.length === 0) return waitOf(nextInMs);
    const outcomes = (await this.#options.sendDue?.(leased.map(publicationOf))) ?? [];
    // A message with an unknown outcome stays leased, and is sent again when the lease expires.
    const known = leased.flatMap(([queue, mark], at) =>
      outcomes[at] === undefined ? [] : [queue, mark, +outcomes[at]],
    );
    await this.#run('confirm', [receipt, ...known]);
    if (leased.some((_message, at) => outcomes[at] !== true))
      throw new BrokerUnavailable('RabbitMQ did not accept all scheduled messages that are due');
    // Sending took time, so the next message may be due by now.
    return 0;
  }

  #runInBatches<Reply>(operation: string, names: readonly string[]): Promise<readonly Reply[]> {
    return Promise.all(chunksOf(names, NAME_BATCH_SIZE).map((part) => this.#run<Reply>(operation, part)));
  }

  #run<Reply>(operation: string, args: readonly ScriptArgument[]): Promise<Reply> {
    const { client, prefix } = this.#options;
    return withBrokerErrors(script.run(client, [], [prefix, operation, ...args])) as Promise<Reply>;
  }
}

function waitOf(nextInMs: number): number {
  return nextInMs < 0 ? Infinity : nextInMs;
}

/** A message that was leased before may have arrived. It is marked as redelivered, so that workers check for a copy. */
function publicationOf([queue, , text, wasLent]: LeasedMessage): Publication {
  return { queue, priority: messagePriority(text), text: (wasLent === 1 ? markRequeued(text) : undefined) ?? text };
}
