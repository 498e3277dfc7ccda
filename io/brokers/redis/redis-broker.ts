// The `Broker` for Redis, compatible with kombu's Redis transport. It publishes, finds, withdraws and revokes messages,
// cordons pods (so that they take no more tasks), and requeues the messages of dead workers.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { limits } from '#core/base/limits.ts';
import {
  controlExchange,
  encodeControlRequest,
  revokeRequest,
  type ControlRequest,
} from '#core/celery/control/control-message.ts';
import type { PriorityLists } from '#core/celery/queue-key.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { withBoundedWrites, writeBounded } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { countWaitingLua, markWithdrawnLua, publishLua, readNewestLua } from '../lua-scripts.ts';
import type { Broker, Publication, WorkerEnd } from '../broker.ts';
import { BrokerKeys, MARKED_SECONDS, RETIRED_POD_TTL_SECONDS, type InFlightRecord } from '../broker-keys.ts';
import type { TaskHolders } from '../task-holders.ts';
import { RedisKeyQueues } from '../keyed-queues/redis-key-queues.ts';
import { messageId, messageStepId } from '../message-text.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { UnackedSets } from './in-flight/unacked-sets.ts';
import { DeadWorkers } from './in-flight/dead-workers.ts';
import { readTags, readUnackedEntries } from './in-flight/unacked-entries.ts';
import { QueueLists } from './queue-lists.ts';
import { RedisTaskHolderQuery } from './control/redis-task-holder-query.ts';
import { RedisSchedule } from './redis-schedule.ts';
import { writeRules } from './write-rules.ts';

const PUBLISH_BATCH_SIZE = 500;
const CORDON_BATCH_SIZE = 500;
/** Each removal searches a whole list, so larger batches would block other clients for too long. */
const REMOVAL_BATCH_SIZE = 50;
/**
 * How many ids one request contains. A Celery worker looks up each of them in its result store before it does anything
 * else.
 */
const REVOKE_BATCH_SIZE = 1_000;

/** Maximum number of messages that are searched in each priority list. */
const MAX_MESSAGES = 10_000;
/** Maximum size of these messages. The operator accepts no reply larger than `limits.replyBytes`. */
const MAX_BYTES = limits.replyBytes / 2;

const readFirst = redisScript(readNewestLua);

const publishAll = redisScript(publishLua);
const countWaiting = redisScript(countWaitingLua);
const markAll = redisScript(markWithdrawnLua);
/** Raises a pod's incarnation counter to a number, unless it is already higher. KEYS: the counter. ARGV: the number. */
const raiseCounter = redisScript(
  withBoundedWrites(`
if tonumber(redis.call('GET', KEYS[1]) or '0') < tonumber(ARGV[1]) then redis.call('SET', KEYS[1], ARGV[1]) end
return 1
`),
);

export interface RedisBrokerOptions {
  /** A client that is never used for blocking commands. */
  readonly client: Redis;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  /**
   * Set to share the learned list names with other code. Otherwise the broker creates its own from `priorityLists`, the
   * configured names.
   */
  readonly lists?: QueueLists;
  readonly priorityLists?: Partial<PriorityLists> | undefined;
  /** See `RedisTaskHolderQueryOptions`. */
  readonly settleMs?: number;
}

/** A message with the list from which workers claim it, and the wake-up list of its queue. */
export interface PushedMessage {
  readonly list: string;
  readonly bell: string;
  readonly message: string;
}

/** The Redis broker as publishers and the operator use it. */
export class RedisBroker implements Broker {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #lists: QueueLists;
  readonly #holderQuery: RedisTaskHolderQuery;
  readonly #deadWorkers: DeadWorkers;
  readonly #unackedSets: UnackedSets;
  readonly #schedule: RedisSchedule;
  readonly #keyQueues: RedisKeyQueues;

  constructor({ client, prefix, settleMs, priorityLists, lists }: RedisBrokerOptions) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
    this.#lists = lists ?? new QueueLists({ client, prefix, priorityLists });
    const ports = { client, keys: this.#keys, lists: this.#lists };
    this.#deadWorkers = new DeadWorkers(ports);
    this.#unackedSets = new UnackedSets(ports);
    this.#schedule = new RedisSchedule({ client, prefix, lists: this.#lists });
    this.#keyQueues = new RedisKeyQueues({ client, prefix, lists: this.#lists });
    this.#holderQuery = new RedisTaskHolderQuery({ client, prefix, settleMs });
  }

  async publish(publications: readonly Publication[]): Promise<void> {
    if (publications.some(({ priority }) => priority > 0)) await this.#lists.learnFormats();
    await this.push(
      publications.map(({ queue, priority, text }) => {
        return { list: this.#lists.listFor(queue, priority), bell: this.#keys.wakeList(queue), message: text };
      }),
    );
  }

  /** Publishes messages whose keys are already known. */
  async push(messages: readonly PushedMessage[]): Promise<void> {
    for (const part of chunksOf(messages, PUBLISH_BATCH_SIZE)) {
      const args = part.flatMap(({ list, bell, message }) => [list, bell, message]);
      await withBrokerErrors(publishAll.run(this.#client, [], args));
    }
  }

  async waiting(queues: readonly string[]): Promise<ReadonlyMap<string, number>> {
    await this.#lists.learn(queues);
    const lists = queues.map((queue) => this.#lists.listsOf(queue));
    const sizes = lists.map(({ length }) => length);
    const counts = (await withBrokerErrors(countWaiting.run(this.#client, lists.flat(), sizes))) as number[];
    return new Map(queues.map((queue, index) => [queue, counts[index] ?? 0]));
  }

  async find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const found = new Set<string>();
    // Parked, claimed and scheduled messages are searched first and, if ids are missing, again at the end. So a message
    // is found even if it returns to its list, or leaves it, during the search.
    await this.#findOutsideLists(queue, ids, found);
    for (const list of await this.#lists.filledListsOf(queue)) {
      const { texts, isWhole } = await readList(this.#client, list);
      // Older messages were not read, so no id can be reported as missing.
      if (!isWhole) return ids;
      for (const text of texts) collectId(text, ids, found);
    }
    if (found.size < ids.size) await this.#findOutsideLists(queue, ids, found);
    return found;
  }

  async withdraw(
    queue: string,
    ids: ReadonlySet<string>,
    found?: (text: string) => void,
  ): Promise<ReadonlySet<string>> {
    const withdrawn = new Set(await this.#schedule.withdraw(ids));
    // `found` is for canvases, which are never parked.
    const withdrawParked = async (): Promise<void> => {
      const remaining = [...ids].filter((id) => !withdrawn.has(id));
      for (const id of await this.#keyQueues.withdraw(queue, remaining)) withdrawn.add(id);
    };
    await withdrawParked();
    let areComplete = true;
    for (const list of await this.#lists.filledListsOf(queue)) {
      const { texts, isWhole } = await readList(this.#client, list);
      areComplete &&= isWhole;
      const messages = messagesOf(texts, ids);
      for (const { text } of messages) found?.(text);
      for (const id of await this.#remove(list, messages)) withdrawn.add(id);
    }
    // Messages may have moved from the lists to the per-key queues meanwhile.
    await withdrawParked();
    if (areComplete) return withdrawn;
    // A worker of a pool may terminate a task that is marked, so those that have started get no mark.
    const started = new Set<string>();
    await this.#findInUnackedSets(ids, started);
    const notFound = [...ids].filter((id) => !withdrawn.has(id) && !started.has(id));
    for (const part of revokeBatchesOf(notFound)) {
      await this.#mark(part);
      await this.#broadcast(revokeRequest(part, false));
    }
    return withdrawn;
  }

  async revoke(ids: ReadonlySet<string>, terminate = true): Promise<void> {
    // Broadcast first: a full server refuses to store marks, but still delivers requests.
    for (const part of revokeBatchesOf(ids)) await this.#broadcast(revokeRequest(part, terminate));
    for (const part of revokeBatchesOf(ids)) await this.#mark(part);
    await this.#schedule.revoke([...ids]);
  }

  queryWorkers(ids: ReadonlySet<string>): Promise<TaskHolders> {
    return this.#holderQuery.queryWorkers(ids);
  }

  requeueFromDeadWorkers(podUid: string, end: WorkerEnd = 'Died'): Promise<number> {
    return this.#deadWorkers.requeue(podUid, end);
  }

  async retire(podUid: string, end: WorkerEnd = 'Died', upTo?: number): Promise<number> {
    const counter = this.#keys.incarnationCounter(podUid);
    const workerStarts = this.#keys.workerStarts(podUid);
    if (upTo !== undefined) await withBrokerErrors(raiseCounter.run(this.#client, [counter], [upTo + 1]));
    else
      await withBrokerErrors(
        writeBounded(this.#client, [
          ['INCR', counter],
          ['EXPIRE', counter, RETIRED_POD_TTL_SECONDS],
          ['EXPIRE', workerStarts, RETIRED_POD_TTL_SECONDS],
        ]),
      );
    const celeryCount = await this.#unackedSets.requeueAndRemove(podUid, upTo === undefined ? Infinity : upTo + 1, end);
    return celeryCount + (await this.requeueFromDeadWorkers(podUid, end));
  }

  async requeueFromUnresponsive(podUid: string): Promise<number> {
    return (await this.#unackedSets.requeueAll(podUid, 'Stopped')) + (await this.#deadWorkers.requeueAll(podUid));
  }

  /** A stopping worker reads it twice a second and remembers it, so a minute is long enough. */
  async recordKillTime(podUid: string, atMs: number): Promise<void> {
    await withBrokerErrors(writeBounded(this.#client, [['SET', this.#keys.killTime(podUid), atMs, 'PX', 60_000]]));
  }

  async readKillTime(podUid: string): Promise<number | undefined> {
    return Number(await withBrokerErrors(this.#client.get(this.#keys.killTime(podUid)))) || undefined;
  }

  async cordon(podUids: readonly string[], forMs: number): Promise<void> {
    const writes = podUids.map((uid) => ['SET', this.#keys.cordon(uid), '1', 'PX', forMs] as const);
    for (const part of chunksOf(writes, CORDON_BATCH_SIZE)) await withBrokerErrors(writeBounded(this.#client, part));
  }

  async uncordon(podUids: readonly string[]): Promise<void> {
    if (podUids.length > 0) await withBrokerErrors(this.#client.del(...podUids.map((uid) => this.#keys.cordon(uid))));
  }

  setRules(rules: ReadonlyMap<string, TrafficRules | undefined>): Promise<void> {
    return writeRules({ client: this.#client, keys: this.#keys }, rules);
  }

  /** Removes messages from a list by their exact text. Returns the ids of those that were still there. */
  async #remove(list: string, messages: readonly FoundMessage[]): Promise<readonly string[]> {
    const removed: string[] = [];
    for (const part of chunksOf(messages, REMOVAL_BATCH_SIZE)) {
      const counts = await Promise.all(part.map(({ text }) => withBrokerErrors(this.#client.lrem(list, 1, text))));
      removed.push(...part.filter((_each, index) => (counts[index] ?? 0) > 0).map(({ id }) => id));
    }
    return removed;
  }

  /**
   * Marks ids as withdrawn, for messages that are too deep in a list, or that a worker holds and may requeue when it
   * stops. A worker that claims one later does not run it.
   */
  async #mark(ids: readonly string[]): Promise<void> {
    await withBrokerErrors(markAll.run(this.#client, [this.#keys.marked], [MARKED_SECONDS, ...ids]));
  }

  async #broadcast(request: ControlRequest): Promise<void> {
    const channel = this.#keys.channel(this.#client.options.db ?? 0, controlExchange);
    await withBrokerErrors(this.#client.publish(channel, encodeControlRequest(request, randomUUID())));
  }

  async #findOutsideLists(queue: string, ids: ReadonlySet<string>, found: Set<string>): Promise<void> {
    const missing = [...ids].filter((id) => !found.has(id));
    for (const id of await this.#keyQueues.find(queue, missing)) found.add(id);
    await this.#findInFlight(this.#keys, ids, found);
    await this.#findInUnackedSets(ids, found);
    for (const id of await this.#schedule.find(ids)) found.add(id);
  }

  async #findInUnackedSets(ids: ReadonlySet<string>, found: Set<string>): Promise<void> {
    for (const { name } of await this.#unackedSets.list())
      await this.#findInFlight(this.#keys.unackedSet(name), ids, found);
  }

  async #findInFlight(record: InFlightRecord, ids: ReadonlySet<string>, found: Set<string>): Promise<void> {
    for await (const part of readUnackedEntries(this.#client, record.unacked, await readTags(this.#client, record)))
      for (const [, entry] of part) collectBothIds(entry, ids, found);
  }
}

/** Splits ids into batches that fit into one request. */
function revokeBatchesOf(ids: Iterable<string>): readonly (readonly string[])[] {
  return chunksOf([...ids], REVOKE_BATCH_SIZE);
}

interface FoundMessage {
  readonly id: string;
  readonly text: string;
}

function messagesOf(texts: readonly string[], ids: ReadonlySet<string>): readonly FoundMessage[] {
  return texts.flatMap((text) => {
    const id = messageId(text);
    return id !== undefined && ids.has(id) ? [{ id, text }] : [];
  });
}

/** A withdrawal names a step by both its client id and its encoded id. */
function collectBothIds(text: string, ids: ReadonlySet<string>, found: Set<string>): void {
  for (const id of [messageId(text), messageStepId(text)]) if (id !== undefined && ids.has(id)) found.add(id);
}

function collectId(text: string, ids: ReadonlySet<string>, found: Set<string>): void {
  const id = messageId(text);
  if (id !== undefined && ids.has(id)) found.add(id);
}

interface ListRead {
  readonly texts: readonly string[];
  /** Whether these are all messages of the list. */
  readonly isWhole: boolean;
}

/**
 * Reads the messages of a queue's list, the newest first, up to a limit in number and bytes. Throws
 * `BrokerUnavailable`.
 */
async function readList(client: Redis, list: string): Promise<ListRead> {
  const reply = await withBrokerErrors(readFirst.run(client, [list], [MAX_MESSAGES, MAX_BYTES]));
  const [isWhole, texts] = reply as [number, string[]];
  return { texts, isWhole: isWhole === 1 };
}
