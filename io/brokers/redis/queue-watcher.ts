// Wakes an idle worker when its Redis queues may have messages. It watches in three ways, and only while the worker
// waits for work:
// - It blocks on each queue's wake-up list, to which Arpeggio's publishers push.
// - It blocks on each list in use with `BLMOVE list list RIGHT RIGHT`, which waits for a first message and leaves the
//   list unchanged. If enough other workers do that, it blocks on the standby list instead (`idle-workers.lua`).
// - It polls all lists with one command.
import type { Redis } from 'ioredis';
import { queueKeySuffixes } from '#core/celery/queue-key.ts';
import { processTimers, abortableSleep } from '../../process-timers.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import type { RedisClaims } from './in-flight/redis-claims.ts';
import type { QueueLists } from './queue-lists.ts';

/** The timeout of blocking calls. It is shorter than the time after which an unresponsive server counts as dead. */
const BLOCK_SECONDS = 5;
/** With the round trips, the first message of a list that is not in use waits for 250 ms at most. */
const POLL_INTERVAL_MS = 240;
/** For a worker on standby, for which the watchers poll, and with RabbitMQ as the broker. */
const SLOW_POLL_INTERVAL_MS = 1_000;
const POLLS_PER_BINDINGS_READ = 6;
/** An idle worker claims about this often, to learn whether it is a watcher and which lists are in use. */
const IDLE_CLAIM_MS = 9_800;
/** Each list needs a connection. Further priorities are only polled. */
const MAX_PRIORITY_LISTS = 16;
/** How long an unused connection stays open, so that a worker does not reconnect whenever it leaves standby. */
const SPARE_CONNECTION_MS = 30_000;
/** Stands for the wake-up lists of all queues, which one call watches. */
const WAKE_LISTS = '';
const RETRY_DELAY_MS = 500;
/** How soon a cordoned worker tries again, in case it may claim messages after all. */
const CORDONED_POLL_MS = 250;

/** Queues from which this worker may not claim now, each with the milliseconds until the next poll. */
export type ThrottledQueues = ReadonlyMap<string, number>;

export interface QueueWatcherOptions {
  /** Opens another client, since a blocking call needs its own connection. */
  readonly openBlocking: () => Redis;
  readonly client: Redis;
  readonly keys: BrokerKeys;
  readonly lists: QueueLists;
  /** The wire names of the queues. */
  readonly queues: readonly string[];
  /** The worker is also woken when this pod is cordoned, because it may have messages to requeue. */
  readonly podUid: string;
  /** Says how to wait. Undefined if RabbitMQ is the broker. */
  readonly claims: Pick<RedisClaims, 'standby' | 'listsInUse'> | undefined;
}

/** One blocking call at a time, on its own connection. The call stays open even while nobody waits for it. */
interface Watch {
  readonly client: Redis;
  /** Infinity during a call. */
  freeSinceMs: number;
}

/** Watches the queues of one worker. */
export class QueueWatcher {
  readonly #options: QueueWatcherOptions;
  /** By the key of the list. */
  readonly #watches = new Map<string, Watch>();
  #wake: (() => void) | undefined;
  #throttled: ThrottledQueues = new Map();
  /** Whether a task of this worker has ended since it last waited. */
  #hasFreedPermit = false;
  #waitsForPermit = false;
  #isClosed = false;

  constructor(options: QueueWatcherOptions) {
    this.#options = options;
  }

  /**
   * Resolves when there may be work or the signal aborts. One caller at a time. Throttled queues wake nobody.
   * `parkedMs` is the time until the next poll for parked messages, which are in no list.
   */
  async wait(signal: AbortSignal, throttled: ThrottledQueues = new Map(), parkedMs = Infinity): Promise<void> {
    const againMs = Math.min(parkedMs, ...throttled.values());
    this.#waitsForPermit = againMs < Infinity;
    const mayBeOpen = parkedMs === 0 || (this.#hasFreedPermit && this.#waitsForPermit);
    this.#hasFreedPermit = false;
    if (signal.aborted || this.#isClosed || mayBeOpen) return;
    this.#throttled = throttled;
    const { promise, resolve } = Promise.withResolvers<undefined>();
    this.#wake = () => resolve(undefined);
    signal.addEventListener('abort', this.#wake, { once: true });
    let polls = 0;
    const pollTimer = setInterval(() => void this.#poll((polls += 1)), this.#pollIntervalMs());
    const again = this.#waitsForPermit ? setTimeout(this.#wake, againMs) : undefined;
    // Deferred, so that the result of a quick task is sent first. Somebody may be waiting for it.
    const startWatches = setImmediate(() => this.#startWatches());
    await promise;
    clearImmediate(startWatches);
    clearInterval(pollTimer);
    clearTimeout(again);
    signal.removeEventListener('abort', this.#wake);
    this.#wake = undefined;
  }

  /** Call it when a task of this worker has ended. A queue or key at its `maxInFlight` may now have a free permit. */
  onTaskEnded(): void {
    if (this.#wake !== undefined && this.#waitsForPermit) this.#wake();
    else this.#hasFreedPermit = true;
  }

  wakeNow(): void {
    this.#wake?.();
  }

  /** Waits briefly without watching the wake-up list, which is meant for workers that may claim the messages. */
  async waitPassively(signal: AbortSignal): Promise<void> {
    await abortableSleep(processTimers, CORDONED_POLL_MS, signal).catch(() => undefined);
  }

  close(): void {
    this.#isClosed = true;
    for (const { client } of this.#watches.values()) client.disconnect();
    this.#wake?.();
  }

  #pollIntervalMs(): number {
    const { claims } = this.#options;
    return claims && claims.standby === undefined ? POLL_INTERVAL_MS : SLOW_POLL_INTERVAL_MS;
  }

  #unthrottledQueues(): readonly string[] {
    return this.#options.queues.filter((queue) => !this.#throttled.has(queue));
  }

  /** The names of the lists for messages with a priority, the most urgent first. */
  #priorityLists(queues: readonly string[]): readonly string[] {
    const steps = queueKeySuffixes(this.#options.lists.separators(queues)).slice(1);
    return steps.flatMap((step) => queues.map((queue) => queue + step));
  }

  #listsToWatch(): readonly string[] {
    const { claims, keys } = this.#options;
    const queues = this.#unthrottledQueues();
    if (queues.length === 0) return [];
    if (claims?.standby !== undefined) return [WAKE_LISTS, claims.standby];
    const hasPriorities = claims !== undefined && claims.listsInUse.size > 0;
    const inUse = hasPriorities ? this.#priorityLists(queues).filter((name) => claims.listsInUse.has(name)) : [];
    return [WAKE_LISTS, ...[...queues, ...inUse.slice(0, MAX_PRIORITY_LISTS)].map((name) => keys.list(name))];
  }

  #startWatches(): void {
    if (this.#wake === undefined || this.#isClosed) return;
    const wanted = this.#listsToWatch();
    const spare = [...this.#watches].filter(([list, watch]) => watch.freeSinceMs < Infinity && !wanted.includes(list));
    for (const list of wanted) {
      const watch = this.#watches.get(list) ?? this.#addWatch(list, spare.pop());
      if (watch.freeSinceMs < Infinity) void this.#block(list, watch);
    }
    for (const [list, { client, freeSinceMs }] of spare) {
      if (performance.now() - freeSinceMs < SPARE_CONNECTION_MS) continue;
      this.#watches.delete(list);
      client.disconnect();
    }
  }

  #addWatch(list: string, spare: readonly [string, Watch] | undefined): Watch {
    if (spare !== undefined) this.#watches.delete(spare[0]);
    const watch = spare?.[1] ?? { client: this.#options.openBlocking(), freeSinceMs: 0 };
    this.#watches.set(list, watch);
    return watch;
  }

  async #block(list: string, watch: Watch): Promise<void> {
    watch.freeSinceMs = Infinity;
    let hasFound = false;
    try {
      hasFound = (await this.#call(list, watch.client)) !== null;
    } catch {
      // The connection broke, or a key has another type. Polling still finds messages.
      await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS).unref());
    }
    watch.freeSinceMs = performance.now();
    if (hasFound) this.#wake?.();
    else this.#startWatches();
  }

  #call(list: string, client: Redis): Promise<unknown> {
    const { claims, keys } = this.#options;
    if (list === claims?.standby) return client.blpop(list, BLOCK_SECONDS);
    if (list !== WAKE_LISTS) return client.blmove(list, list, 'RIGHT', 'RIGHT', BLOCK_SECONDS);
    const wakeLists = this.#unthrottledQueues().map((queue) => keys.wakeList(queue));
    return client.blpop(wakeLists, BLOCK_SECONDS);
  }

  async #poll(count: number): Promise<void> {
    const { claims, client, keys, lists, podUid } = this.#options;
    if (claims && count * this.#pollIntervalMs() >= IDLE_CLAIM_MS) return this.#wake?.();
    const queues = this.#unthrottledQueues();
    if (count % POLLS_PER_BINDINGS_READ === 0) void lists.learn(queues);
    const others = this.#priorityLists(queues);
    // A watcher also notices that another worker has found a further list in use.
    const unused = claims && claims.standby === undefined ? others.filter((name) => !claims.listsInUse.has(name)) : [];
    const listKeys = [...queues, ...others].map((name) => keys.list(name));
    const polled = [...listKeys, ...unused.map((name) => keys.listInUse(name)), keys.cordon(podUid)];
    // After an error the worker claims, which reports it.
    if ((await client.exists(polled).catch(() => 1)) > 0) this.#wake?.();
  }
}
