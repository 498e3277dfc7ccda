// The `CanvasBroker` for Redis, through which the operator reads the canvases that Celery clients send. A message stays
// in its list until the operator removes it, so a crash loses nothing.
import type { Redis } from 'ioredis';
import { revokedIds, terminates } from '#core/celery/control-message.ts';
import { revokeUniqueCommand } from '#core/celery/running-survivor.ts';
import type { PriorityLists } from '#core/celery/queue-key.ts';
import { writeBounded } from '../../redis/full-redis.ts';
import { JoinedCalls } from '../../redis/joined-calls.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys, DEAD_LETTERS } from '../broker-keys.ts';
import type { DeadLetter } from '../broker.ts';
import {
  CANVAS_BATCH_SIZE,
  type CanvasBroker,
  type RevokeListener,
  type SearchOrder,
  type SearchPage,
  type WaitingMessage,
} from '../canvas-broker.ts';
import { DeclaredTasks, type DeclaredAnswer, type PoolApps } from '../declared-tasks.ts';
import { revokedBefore } from '../revoked-before.ts';
import { answered } from './answered.ts';
import { subscribeToRedisRevokes } from './hear-revokes.ts';
import { ListAlarms } from './list-alarms.ts';
import { ListSearch } from './list-search.ts';
import { findOversized, removeOversized } from './oversized-message.ts';
import { QueueLists } from './queue-lists.ts';
import { readOldest } from './read-oldest.ts';
import { RedisBroker } from './redis-broker.ts';
import { RedisControl } from './redis-control.ts';
import { WorkerQuestions } from './worker-questions.ts';

export interface RedisCanvasesOptions {
  readonly client: Redis;
  /** Opens a client that is used only for a subscription, or for a command that blocks. */
  readonly openSubscriber: () => Redis;
  readonly db: number;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  readonly told?: PriorityLists | undefined;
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
  readonly #questions: WorkerQuestions;
  readonly #declared: DeclaredTasks;
  readonly #alarms: ListAlarms;
  /** The cursors of the searches, by queue and then by list. */
  readonly #searches = new Map<string, Map<string, ListSearch>>();
  readonly #closed = new AbortController();

  constructor({ client, openSubscriber, db, prefix, told }: RedisCanvasesOptions) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
    this.#lists = new QueueLists({ client, prefix, told });
    this.#broker = new RedisBroker({ client, prefix, lists: this.#lists });
    this.#control = new RedisControl({ client, openSubscriber, db, prefix });
    this.#alarms = new ListAlarms(openSubscriber);
    this.#questions = new WorkerQuestions({ client, prefix });
    this.#declared = new DeclaredTasks({ client, keys: this.#keys, questions: this.#questions });
  }

  async oldest(queue: string, maxMessages: number): Promise<readonly WaitingMessage[]> {
    const [list] = await this.#lists.filledListsOf(queue);
    if (list === undefined) return [];
    const oversized = await findOversized(this.#client, list);
    if (oversized !== undefined) {
      const remove = (): Promise<void> => removeOversized(this.#client, list, oversized);
      const { start: text, id: oversizedId } = oversized;
      return [{ text, oversizedId, remove, bury: (why) => this.#bury(queue, { list, text }, why).then(remove) }];
    }
    const texts = await readOldest(this.#client, list, { most: Math.min(maxMessages, CANVAS_BATCH_SIZE) });
    const removals = new JoinedCalls((some) => answered(removeAll.run(this.#client, [list], some)));
    return texts.map((text) => this.#waiting(queue, { list, text }, () => removals.add(text).answer));
  }

  async search(queue: string, { fromStart, readsOn }: SearchOrder): Promise<SearchPage> {
    const searches = (fromStart ? undefined : this.#searches.get(queue)) ?? new Map<string, ListSearch>();
    for (const list of await this.#lists.filledListsOf(queue))
      if (!searches.has(list)) searches.set(list, new ListSearch(this.#client, list));
    const isAnew = searches !== this.#searches.get(queue);
    // After a failure the search restarts, because a page may be lost.
    this.letGo(queue);
    const pages = await Promise.all(
      [...searches].map(async ([list, search]) => (await search.next(readsOn))?.map((found) => ({ list, ...found }))),
    );
    if (pages.includes(undefined)) return this.search(queue, { fromStart, readsOn });
    this.#searches.set(queue, searches);
    const locations = pages.flatMap((page) => page ?? []);
    // What a search finds is usually among the newest.
    const open = (location: MessageLocation) => () =>
      Promise.resolve(this.#waiting(queue, location, () => answered(this.#client.lrem(location.list, 1, location.text))));
    return { isAnew, messages: locations.map((location) => ({ text: location.text, open: open(location) })) };
  }

  letGo(queue: string): void {
    this.#searches.delete(queue);
  }

  #waiting(queue: string, location: MessageLocation, remove: () => Promise<unknown>): WaitingMessage {
    const removed = (): void => this.#searches.get(queue)?.get(location.list)?.onRemoved(location.mark);
    return {
      text: location.text,
      remove: () =>
        remove()
          .then(() => this.#removeBytes(location))
          .then(removed),
      bury: (why) => this.#bury(queue, location, why).then(removed),
    };
  }

  /** Only the list for messages without a priority is watched. */
  onMessage(queue: string, ring: () => void): void {
    this.#alarms.set(this.#keys.list(queue), ring);
  }

  async #bury(queue: string, { list, text }: MessageLocation, why: Pick<DeadLetter, 'reason' | 'message'>): Promise<void> {
    const dead = this.#keys.dead(queue);
    const letter = JSON.stringify({ ...why, at: new Date().toISOString(), text });
    await answered(
      writeBounded(
        this.#client,
        [
          ['LREM', list, -1, text],
          ['LPUSH', dead, letter],
          ['LTRIM', dead, 0, DEAD_LETTERS - 1],
        ],
        dead,
      ),
    );
    await this.#removeBytes({ list, text });
  }

  /** Bytes that are not valid UTF-8 read as U+FFFD, so such a message can only be removed by its bytes. */
  async #removeBytes({ list, text }: MessageLocation): Promise<void> {
    if (!text.includes('\uFFFD')) return;
    const oldest = await answered(this.#client.lrangeBuffer(list, -CANVAS_BATCH_SIZE, -1));
    const bytes = oldest.findLast((each) => each.toString('utf8') === text);
    if (bytes !== undefined) await answered(this.#client.lrem(list, -1, bytes));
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
    return revokedBefore(this.#questions, revoked, this.#closed.signal);
  }

  declaredTasks(maxAgeMs: number, apps: PoolApps): Promise<DeclaredAnswer> {
    return this.#declared.read(maxAgeMs, apps);
  }

  close(): void {
    this.#closed.abort();
    this.#alarms.close();
    this.#control.close();
  }
}
