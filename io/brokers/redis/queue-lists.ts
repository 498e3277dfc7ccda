// Works out the names of the Redis lists of a Celery queue, one for each priority step. Applications can configure
// these names (`priority_steps`, `sep`), so they come from the connection, else from the reports of Celery pools, else
// from kombu's bindings. Arpeggio reads all possible lists, and publishes to those that the application reads.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import {
  possibleQueueKeys,
  queueKey,
  queueKeys,
  separatorIn,
  defaultPriorityLists,
  type PriorityLists,
} from '#core/celery/queue-key.ts';
import { currentFormats, type WireFormat } from '#core/celery/wire-format.ts';
import { readWireFormats } from '../app-reports.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { readBindingsLua } from '../lua-scripts.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** How often bindings are reread, at one command for each queue. Only an app with another separator changes them. */
const BINDINGS_REFRESH_MS = 5_000;
/**
 * How often a queue without a binding is checked. An application declares its queues at its start, perhaps just before
 * a task is sent to it.
 */
const UNBOUND_REFRESH_MS = 100;
/** Maximum number of bindings to read for a queue. An exchange with the queue's name may have more. */
const MAX_BINDINGS = 50;
/**
 * How many queues one call covers. Separate calls for thousands of queues would cost more than everything else that is
 * read about them.
 */
const QUEUE_BATCH_SIZE = 200;

const readBindings = redisScript(readBindingsLua);

export interface QueueListsOptions {
  readonly client: Redis;
  readonly prefix: string;
  /** The list names of Celery applications, if the connection defines them. */
  readonly priorityLists?: Partial<PriorityLists> | undefined;
}

/** The list names of one connection's queues. */
export class QueueLists {
  readonly #client: QueueListsOptions['client'];
  readonly #keys: BrokerKeys;
  readonly #configured: Partial<PriorityLists> | undefined;
  readonly #learnedSeparators = new Map<string, ReadonlySet<string>>();
  readonly #learnedAtMs = new Map<string, number>();
  #formats: ReadonlyMap<string, readonly WireFormat[]> = new Map();
  /** Includes those of earlier releases of an app, whose messages may still wait. */
  #reportedSeparators: ReadonlySet<string> = new Set();
  #formatsRead = { atMs: -Infinity, done: Promise.resolve() };

  constructor({ client, prefix, priorityLists }: QueueListsOptions) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
    this.#configured = priorityLists;
  }

  /** The list for a message to the workers of pools, and to other Celery workers as the connection describes them. */
  listFor(queue: string, priority: number): string {
    return this.#keys.list(queueKey(queue, priority, this.#withConfigured(this.#reported(queue)[0])));
  }

  /** The list for a message to a queue that Celery workers may serve, in a pool or not. */
  listForCelery(queue: string, priority: number): string {
    const lists = this.#withConfigured(this.#reported(queue)[0] ?? this.#bound(queue));
    return this.#keys.list(queueKey(queue, priority, lists));
  }

  /** Whether a pool has reported which lists of this queue it reads. */
  isReported(queue: string): boolean {
    return this.#reported(queue).length > 0;
  }

  /** Whether the queue's Celery workers read this list. True as well if nothing is known about them. */
  isReadByCelery(queue: string, list: string): boolean {
    const isAmong = (names: readonly string[]): boolean => names.some((name) => this.#keys.list(name) === list);
    if (this.isReported(queue))
      return this.#reported(queue).some((lists) => isAmong(queueKeys(queue, this.#withConfigured(lists))));
    const bound = this.#bound(queue);
    if (this.#configured !== undefined) return isAmong(queueKeys(queue, this.#withConfigured(bound)));
    return bound === undefined || isAmong(possibleQueueKeys(queue, [bound.separator]));
  }

  /** All lists that may contain messages of a queue, the most urgent first. */
  listsOf(queue: string, separators = this.separators([queue])): readonly string[] {
    return possibleQueueKeys(queue, separators).map((name) => this.#keys.list(name));
  }

  /** The lists of a queue that contain messages. */
  async filledListsOf(queue: string): Promise<readonly string[]> {
    await this.learn([queue]);
    const lists = this.listsOf(queue);
    const lengths = await withBrokerErrors(Promise.all(lists.map((list) => this.#client.llen(list))));
    return lists.filter((_list, index) => (lengths[index] ?? 0) > 0);
  }

  /** The separators that may occur between the names of these queues and their priority steps. */
  separators(queues: readonly string[]): ReadonlySet<string> {
    const learned = queues.flatMap((queue) => [...(this.#learnedSeparators.get(queue) ?? [])]);
    const { separator } = this.#withConfigured();
    return new Set([defaultPriorityLists.separator, separator, ...this.#reportedSeparators, ...learned]);
  }

  /**
   * Reads the reports of pools and the bindings of applications, unless that was done recently. What cannot be read is
   * ignored.
   */
  async learn(queues: readonly string[]): Promise<void> {
    const nowMs = performance.now();
    const due = queues.filter((queue) => {
      const intervalMs =
        (this.#learnedSeparators.get(queue)?.size ?? 0) === 0 ? UNBOUND_REFRESH_MS : BINDINGS_REFRESH_MS;
      return nowMs - (this.#learnedAtMs.get(queue) ?? -Infinity) >= intervalMs;
    });
    for (const queue of due) this.#learnedAtMs.set(queue, nowMs);
    await Promise.all([
      this.learnFormats(),
      ...chunksOf(due, QUEUE_BATCH_SIZE).map((part) => this.#readSeparators(part)),
    ]);
  }

  /** Like `learn`, but reads only the reports. That is enough for `listFor`. */
  learnFormats(maxAgeMs = BINDINGS_REFRESH_MS): Promise<void> {
    const atMs = performance.now();
    if (atMs - this.#formatsRead.atMs >= maxAgeMs) this.#formatsRead = { atMs, done: this.#readFormats() };
    return this.#formatsRead.done;
  }

  async #readFormats(): Promise<void> {
    const all = await readWireFormats(this.#client, this.#keys).catch(() => []);
    if (all.length === 0) return;
    this.#formats = currentFormats(all);
    this.#reportedSeparators = new Set(all.flatMap(({ lists }) => lists?.separator ?? []));
  }

  #withConfigured(found?: Partial<PriorityLists>): PriorityLists {
    return { ...defaultPriorityLists, ...found, ...this.#configured };
  }

  #reported(queue: string): readonly PriorityLists[] {
    return this.#formats.get(queue)?.flatMap(({ lists }) => lists ?? []) ?? [];
  }

  /** The separator in the queue's bindings, if they agree. Bindings do not show the steps. */
  #bound(queue: string): Pick<PriorityLists, 'separator'> | undefined {
    const [separator, ...others] = this.#learnedSeparators.get(queue) ?? [];
    return separator === undefined || others.length > 0 ? undefined : { separator };
  }

  async #readSeparators(queues: readonly string[]): Promise<void> {
    const keys = queues.map((queue) => this.#keys.binding(queue));
    const found = await readBindings.run(this.#client, keys, [MAX_BINDINGS]).catch(() => []);
    (found as readonly (readonly string[] | null)[]).forEach((bindings, index) => {
      const queue = queues[index];
      if (bindings === null || queue === undefined) return;
      this.#learnedSeparators.set(queue, new Set(bindings.flatMap((binding) => separatorIn(binding, queue) ?? [])));
    });
  }
}
