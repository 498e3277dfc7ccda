// Works out the names of the Redis lists of a Celery queue, one for each priority step. Applications can configure
// these names (`priority_steps`, `sep`), so they come from the connection or are learned from kombu's bindings.
// Arpeggio reads all possible lists, and publishes to those that the application reads.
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
  readonly priorityLists?: PriorityLists | undefined;
}

/** The list names of one connection's queues. */
export class QueueLists {
  readonly #client: QueueListsOptions['client'];
  readonly #keys: BrokerKeys;
  readonly #configured: PriorityLists | undefined;
  readonly #learnedSeparators = new Map<string, ReadonlySet<string>>();
  readonly #learnedAtMs = new Map<string, number>();

  constructor({ client, prefix, priorityLists }: QueueListsOptions) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
    this.#configured = priorityLists;
  }

  /** The list for a message to Arpeggio's workers, and to Celery workers as the connection describes them. */
  listFor(queue: string, priority: number): string {
    return this.#keys.list(queueKey(queue, priority, this.#configured));
  }

  /**
   * The list for a message to a queue that only Celery workers serve. If the connection does not describe them, the
   * separator learned from their bindings is used.
   */
  listForCelery(queue: string, priority: number): string {
    const [separator, ...others] = this.#learnedSeparators.get(queue) ?? [];
    if (this.#configured !== undefined || separator === undefined || others.length > 0)
      return this.listFor(queue, priority);
    // An application that reads all ten steps also reads kombu's default steps.
    return this.#keys.list(queueKey(queue, priority, { ...defaultPriorityLists, separator }));
  }

  /** Whether the queue's Celery workers read this list. True as well if nothing is known about them. */
  isReadByCelery(queue: string, list: string): boolean {
    if (this.#configured !== undefined)
      return queueKeys(queue, this.#configured).some((name) => this.#keys.list(name) === list);
    const [separator, ...others] = this.#learnedSeparators.get(queue) ?? [];
    if (separator === undefined || others.length > 0) return true;
    return possibleQueueKeys(queue, [separator]).some((name) => this.#keys.list(name) === list);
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

  /** All lists of several queues. Also reads the queues' bindings in the background, for the next call. */
  listsOfAll(queues: readonly string[]): readonly string[] {
    void this.learn(queues);
    const separators = this.separators(queues);
    return queues.flatMap((queue) => this.listsOf(queue, separators));
  }

  /** The separators that may occur between the names of these queues and their priority steps. */
  separators(queues: readonly string[]): ReadonlySet<string> {
    const learned = queues.flatMap((queue) => [...(this.#learnedSeparators.get(queue) ?? [])]);
    const { separator } = this.#configured ?? defaultPriorityLists;
    return new Set([defaultPriorityLists.separator, separator, ...learned]);
  }

  /**
   * Reads the bindings that applications declared, unless that was done recently. Bindings that cannot be read are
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
    await Promise.all(chunksOf(due, QUEUE_BATCH_SIZE).map((part) => this.#readSeparators(part)));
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
