// The `CanvasBroker` for Redis, through which the operator reads the canvases that Celery clients send. A message stays
// in its list until the operator removes it, so a crash loses nothing.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { revokedIds, terminates } from '#core/celery/control/control-message.ts';
import { revokeUniqueCommand } from '#core/celery/headers/running-primary.ts';
import type { PriorityLists } from '#core/celery/queue-key.ts';
import { writeBounded } from '../../../redis/full-redis.ts';
import { CallBatcher } from '../../../redis/call-batcher.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { BrokerKeys, MAX_DEAD_LETTERS } from '../../broker-keys.ts';
import type { DeadLetter } from '../../broker.ts';
import {
  CANVAS_BATCH_SIZE,
  type CanvasBroker,
  type RevokeListener,
  type CanvasSearchOptions,
  type SearchPage,
  type WaitingMessage,
} from '../../canvas-broker.ts';
import { DeclaredTasks, type DeclaredTasksReply, type PoolApps, type QueryPurpose } from '../../declared-tasks.ts';
import { readEarlierRevokes } from '../../earlier-revokes.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { subscribeToRedisRevokes } from '../control/subscribe-to-revokes.ts';
import { ListSearch } from './list-search.ts';
import { QueueLists } from '../queue-lists.ts';
import { readOldest } from '../read-oldest.ts';
import { RedisBroker } from '../redis-broker.ts';
import { RedisControl } from '../control/redis-control.ts';
import { RedisInspector } from '../control/redis-inspector.ts';

/** Shorter than the time after which a client treats an unresponsive server as dead. */
const BLOCK_SECONDS = 10;

/** Both scripts check the oldest message of a list. KEYS: the list. ARGV: the maximum size that can be read. */
const checkOldest = `
local text = redis.call('LINDEX', KEYS[1], -1)
if not text or #text <= tonumber(ARGV[1]) then return false end
local at = string.find(text, '"id":', 1, true)
local id = at and string.match(text, '^"id":%s*"([^"]*)"', at) or ''
`;
const find = redisScript(`${checkOldest} return {id, string.sub(text, 1, 1000)}`);
const remove = redisScript(`${checkOldest} if id == ARGV[2] then redis.call('RPOP', KEYS[1]) end`);

export interface RedisCanvasesOptions {
  readonly client: Redis;
  /** Opens a client that is used only for a subscription, or for a command that blocks. */
  readonly openSubscriber: () => Redis;
  readonly db: number;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  readonly priorityLists?: Partial<PriorityLists> | undefined;
}

/** KEYS: a list. ARGV: messages near its end. */
const removeAll = redisScript(`for _, text in ipairs(ARGV) do redis.call('LREM', KEYS[1], -1, text) end`);

/** Where a message is: its list, and its exact text there. */
interface MessageLocation {
  readonly list: string;
  readonly text: string;
  /** Present if a search has found it. */
  readonly mark?: string;
}

export class RedisCanvases implements CanvasBroker {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #lists: QueueLists;
  readonly #broker: RedisBroker;
  readonly #control: RedisControl;
  readonly #inspector: RedisInspector;
  readonly #declared: DeclaredTasks;
  readonly #watcher: ListWatcher;
  /** The cursors of the searches, by queue and then by list. */
  readonly #searches = new Map<string, Map<string, ListSearch>>();
  readonly #closed = new AbortController();

  constructor({ client, openSubscriber, db, prefix, priorityLists }: RedisCanvasesOptions) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
    this.#lists = new QueueLists({ client, prefix, priorityLists });
    this.#broker = new RedisBroker({ client, prefix, lists: this.#lists });
    this.#control = new RedisControl({ client, openSubscriber, db, prefix });
    this.#watcher = new ListWatcher(openSubscriber);
    this.#inspector = new RedisInspector({ client, prefix });
    this.#declared = new DeclaredTasks({ client, keys: this.#keys, questions: this.#inspector });
  }

  async oldest(queue: string, maxMessages: number): Promise<readonly WaitingMessage[]> {
    const [list] = await this.#lists.filledListsOf(queue);
    if (list === undefined) return [];
    const oversized = await findOversized(this.#client, list);
    if (oversized !== undefined) {
      const remove = (): Promise<void> => removeOversized(this.#client, list, oversized);
      const { start: text, id: oversizedId } = oversized;
      return [
        { text, oversizedId, remove, deadLetter: (why) => this.#deadLetter(queue, { list, text }, why).then(remove) },
      ];
    }
    const texts = await readOldest(this.#client, list, { most: Math.min(maxMessages, CANVAS_BATCH_SIZE) });
    const removals = new CallBatcher((batch) => withBrokerErrors(removeAll.run(this.#client, [list], batch)));
    return texts.map((text) => this.#toWaitingMessage(queue, { list, text }, () => removals.add(text).answer));
  }

  async count(queue: string): Promise<number> {
    const lengths = this.#lists.listsOf(queue).map((list) => this.#client.llen(list));
    return (await withBrokerErrors(Promise.all(lengths))).reduce((sum, each) => sum + each, 0);
  }

  async search(queue: string, { fromStart, fetchesMore }: CanvasSearchOptions): Promise<SearchPage> {
    const searches = (fromStart ? undefined : this.#searches.get(queue)) ?? new Map<string, ListSearch>();
    for (const list of await this.#lists.filledListsOf(queue))
      if (!searches.has(list)) searches.set(list, new ListSearch(this.#client, list));
    const isAnew = searches !== this.#searches.get(queue);
    // After a failure the search restarts, because a page may be lost.
    this.endSearch(queue);
    const pages = await Promise.all(
      [...searches].map(async ([list, search]) =>
        (await search.next(fetchesMore))?.map((found) => ({ list, ...found })),
      ),
    );
    if (pages.includes(undefined)) return this.search(queue, { fromStart, fetchesMore });
    this.#searches.set(queue, searches);
    const locations = pages.flatMap((page) => page ?? []);
    // What a search finds is usually among the newest.
    const open = (location: MessageLocation) => () =>
      Promise.resolve(
        this.#toWaitingMessage(queue, location, () =>
          withBrokerErrors(this.#client.lrem(location.list, 1, location.text)),
        ),
      );
    return { isAnew, messages: locations.map((location) => ({ text: location.text, open: open(location) })) };
  }

  endSearch(queue: string): void {
    this.#searches.delete(queue);
  }

  #toWaitingMessage(queue: string, location: MessageLocation, remove: () => Promise<unknown>): WaitingMessage {
    const removed = (): void => this.#searches.get(queue)?.get(location.list)?.onRemoved(location.mark);
    return {
      text: location.text,
      remove: () =>
        remove()
          .then(() => this.#removeBytes(location))
          .then(removed),
      deadLetter: (why) => this.#deadLetter(queue, location, why).then(removed),
    };
  }

  /** Only the list for messages without a priority is watched. */
  onMessage(queue: string, wake: () => void): void {
    this.#watcher.watch(this.#keys.list(queue), wake);
  }

  async #deadLetter(
    queue: string,
    { list, text }: MessageLocation,
    why: Pick<DeadLetter, 'reason' | 'message'>,
  ): Promise<void> {
    const dead = this.#keys.deadLetters(queue);
    const letter = JSON.stringify({ ...why, at: new Date().toISOString(), text });
    await withBrokerErrors(
      writeBounded(
        this.#client,
        [
          ['LREM', list, -1, text],
          ['LPUSH', dead, letter],
          ['LTRIM', dead, 0, MAX_DEAD_LETTERS - 1],
        ],
        dead,
      ),
    );
    await this.#removeBytes({ list, text });
  }

  /** Bytes that are not valid UTF-8 read as U+FFFD, so such a message can only be removed by its bytes. */
  async #removeBytes({ list, text }: MessageLocation): Promise<void> {
    if (!text.includes('\uFFFD')) return;
    const oldest = await withBrokerErrors(this.#client.lrangeBuffer(list, -CANVAS_BATCH_SIZE, -1));
    const bytes = oldest.findLast((each) => each.toString('utf8') === text);
    if (bytes !== undefined) await withBrokerErrors(this.#client.lrem(list, -1, bytes));
  }

  withdraw(queue: string, ids: ReadonlySet<string>, found?: (text: string) => void): Promise<ReadonlySet<string>> {
    return this.#broker.withdraw(queue, ids, found);
  }

  subscribeToRevokes(revoked: RevokeListener): Promise<void> {
    return subscribeToRedisRevokes(this.#control, (request) => {
      const ids = revokedIds(request);
      if (ids.length > 0 && request.method !== revokeUniqueCommand) revoked(ids, terminates(request));
    });
  }

  revokedBefore(revoked: (ids: readonly string[]) => void): Promise<void> {
    const sources = { client: this.#client, keys: this.#keys, inspector: this.#inspector };
    return readEarlierRevokes(sources, revoked, this.#closed.signal);
  }

  declaredTasks(maxAgeMs: number, apps: PoolApps, purpose: QueryPurpose): Promise<DeclaredTasksReply> {
    return this.#declared.read(maxAgeMs, apps, purpose);
  }

  close(): void {
    this.#closed.abort();
    this.#watcher.close();
    this.#control.close();
  }
}

/**
 * Notifies the operator when a Redis list has a message, without removing the message. It uses a blocking command, so
 * each list needs its own client.
 */
class ListWatcher {
  readonly #open: () => Redis;
  readonly #clients = new Map<string, Redis>();
  readonly #waiting = new Set<string>();

  constructor(open: () => Redis) {
    this.#open = open;
  }

  /** Calls `wake` once, when the list has a message or after some seconds. It is not called after a failure. */
  watch(list: string, wake: () => void): void {
    if (this.#waiting.has(list)) return;
    const client = this.#clients.getOrInsertComputed(list, () => this.#open());
    this.#waiting.add(list);
    // Moving the oldest message to its own position blocks until there is one, and changes nothing.
    client
      .blmoveBuffer(list, list, 'RIGHT', 'RIGHT', BLOCK_SECONDS)
      .finally(() => this.#waiting.delete(list))
      .then(wake, () => undefined);
  }

  close(): void {
    for (const client of this.#clients.values()) client.disconnect();
    this.#clients.clear();
  }
}

/** A message that is too large to read. Only its id and its first characters are known. */
interface OversizedMessage {
  /** Empty if the message has no id. */
  readonly id: string;
  readonly start: string;
}

/**
 * Returns the oldest message of a list, if it is too large to read and would block its queue. Throws
 * `BrokerUnavailable`.
 */
async function findOversized(client: Redis, list: string): Promise<OversizedMessage | undefined> {
  const [id, start] = ((await withBrokerErrors(find.run(client, [list], [limits.messageBytes]))) ??
    []) as readonly string[];
  return id === undefined ? undefined : { id, start: (start ?? '').replaceAll('\uFFFD', '?') };
}

/** Removes the message, if it is still the oldest. Throws `BrokerUnavailable`. */
async function removeOversized(client: Redis, list: string, { id }: OversizedMessage): Promise<void> {
  await withBrokerErrors(remove.run(client, [list], [limits.messageBytes, id]));
}
