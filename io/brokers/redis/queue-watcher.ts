// Wakes an idle worker when its Redis queues may have messages. It watches in three ways, and only while the worker
// waits for work:
// - It blocks on each queue's wake-up list, to which Arpeggio's publishers push.
// - It blocks with `BLMOVE list list RIGHT RIGHT`, which waits for a first message and leaves the list unchanged.
// - It polls every second.
import type { Redis } from 'ioredis';
import { processTimers, abortableSleep } from '../../process-timers.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import type { QueueLists } from './queue-lists.ts';

/** The timeout of blocking calls. It is shorter than the time after which an unresponsive server counts as dead. */
const BLOCK_SECONDS = 5;
/** How often to poll the lists that no blocking call watches: those of other priorities, which Celery fills. */
const POLL_INTERVAL_MS = 1_000;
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
}

/** One blocking call at a time, on its own connection. The call stays open even while nobody waits for it. */
interface Watch {
  readonly client: Redis;
  /** Undefined if there is nothing to wait for. */
  readonly call: (client: Redis) => Promise<unknown> | undefined;
  isBlocking: boolean;
}

/** Watches the queues of one worker. */
export class QueueWatcher {
  readonly #options: QueueWatcherOptions;
  readonly #watches: readonly Watch[];
  #wake: (() => void) | undefined;
  #throttled: ThrottledQueues = new Map();
  /** Whether a task of this worker has ended since it last waited. */
  #hasFreedPermit = false;
  #waitsForPermit = false;
  #isClosed = false;

  constructor(options: QueueWatcherOptions) {
    this.#options = options;
    const { queues, openBlocking, keys } = options;
    const awaitWakeLists = (client: Redis): Promise<unknown> | undefined => {
      const wakeLists = this.#unthrottledQueues().map((queue) => keys.wakeList(queue));
      return wakeLists.length === 0 ? undefined : client.blpop(wakeLists, BLOCK_SECONDS);
    };
    const peeks = queues.map((queue) => (client: Redis) => {
      // The queue's most urgent list.
      const list = keys.list(queue);
      return this.#throttled.has(queue) ? undefined : client.blmove(list, list, 'RIGHT', 'RIGHT', BLOCK_SECONDS);
    });
    this.#watches = [awaitWakeLists, ...peeks].map((call) => ({ client: openBlocking(), call, isBlocking: false }));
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
    const pollTimer = setInterval(() => void this.#poll(), POLL_INTERVAL_MS);
    const again = this.#waitsForPermit ? setTimeout(this.#wake, againMs) : undefined;
    // Deferred, so that the result of a quick task is sent first. Somebody may be waiting for it.
    const startWatches = setImmediate(() => this.#watches.forEach((watch) => void this.#block(watch)));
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

  /** Waits briefly without watching the wake-up list, which is meant for workers that may claim the messages. */
  async waitPassively(signal: AbortSignal): Promise<void> {
    await abortableSleep(processTimers, CORDONED_POLL_MS, signal).catch(() => undefined);
  }

  close(): void {
    this.#isClosed = true;
    for (const { client } of this.#watches) client.disconnect();
    this.#wake?.();
  }

  #unthrottledQueues(): readonly string[] {
    return this.#options.queues.filter((queue) => !this.#throttled.has(queue));
  }

  async #block(watch: Watch): Promise<void> {
    const call = watch.isBlocking ? undefined : watch.call(watch.client);
    if (call === undefined) return;
    watch.isBlocking = true;
    let hasFound = false;
    try {
      hasFound = (await call) !== null;
    } catch {
      // The connection broke, or a key has another type. The poll every second still finds messages.
      await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS).unref());
    }
    watch.isBlocking = false;
    if (hasFound) this.#wake?.();
    else if (this.#wake !== undefined && !this.#isClosed) void this.#block(watch);
  }

  async #poll(): Promise<void> {
    const { client, keys, lists, podUid } = this.#options;
    const watched = lists.listsOfAll(this.#unthrottledQueues());
    try {
      if ((await client.exists(...watched, keys.cordon(podUid))) > 0) this.#wake?.();
    } catch {
      // The next claim reports the error.
      this.#wake?.();
    }
  }
}
