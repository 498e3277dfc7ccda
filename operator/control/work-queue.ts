// The work queue behind every controller, like client-go's: it deduplicates object keys, limits concurrency and retries
// failures with exponential backoff. Namespaces are served round-robin, so a busy one cannot starve the others.
import { backoffMs, type Backoff } from '#core/base/backoff.ts';
import { NamespaceFairQueue } from '#core/base/namespace-fair-queue.ts';
import type { Timers } from '#core/base/timers.ts';
import { processTimers } from '#io/process-timers.ts';
import type { TimeSlice } from '#io/time-slice.ts';

export interface WorkQueueOptions {
  /**
   * How many keys are processed concurrently. A few more are admitted if their namespaces have no other key in
   * progress.
   */
  readonly concurrency: number;
  /**
   * Processes one key. After a rejection the key is retried, with a delay that doubles with each consecutive failure.
   */
  readonly work: (key: string) => Promise<void>;
  /** Called after every rejection, with the number of consecutive failures and the delay until the retry. */
  readonly onFailure: (key: string, error: unknown, retry: { failures: number; waitMs: number }) => void;
  /** Default: from 50 ms to 60 s. */
  readonly backoff?: Backoff;
  /** Default: the timers of the process. */
  readonly timers?: Timers;
  /** Decides when to yield to the event loop. Default: the queue does not yield while it has keys. */
  readonly slice?: TimeSlice;
}

/**
 * A queue of `namespace/name` keys. A key that is added many times is processed once, and never concurrently with
 * itself. A key that is added while it is being processed is processed again afterwards, so the last change is always
 * seen.
 */
export class WorkQueue {
  readonly #options: Required<WorkQueueOptions>;
  /** The waiting keys, each with the time at which it was added, oldest first. */
  readonly #waiting = new Map<string, number>();
  /** The waiting keys that are not being processed, in round-robin order of their namespaces. */
  readonly #roundRobin: NamespaceFairQueue<string>;
  readonly #working = new Set<string>();
  readonly #failures = new Map<string, number>();
  readonly #timers = new Map<string, { atMs: number; stop: () => void }>();
  #idle = Promise.withResolvers<undefined>();
  #isClosed = false;

  constructor(options: WorkQueueOptions) {
    this.#options = {
      backoff: { baseMs: 50, capMs: 60_000 },
      timers: processTimers,
      slice: { mayContinue: () => true },
      ...options,
    };
    this.#roundRobin = new NamespaceFairQueue(options.concurrency);
  }

  add(key: string): void {
    if (this.#isClosed) return;
    this.#clearTimer(key);
    if (this.#waiting.has(key)) return;
    this.#waiting.set(key, this.#options.timers.nowMs());
    if (!this.#working.has(key)) this.#roundRobin.add(namespaceOf(key), key);
    this.#startNext();
  }

  /** Adds the key after a delay, unless it is added earlier. If there are several delays, the earliest wins. */
  addAfter(key: string, waitMs: number): void {
    if (this.#isClosed) return;
    if (waitMs <= 0) {
      this.add(key);
      return;
    }
    const { timers } = this.#options;
    const atMs = timers.nowMs() + waitMs;
    const planned = this.#timers.get(key);
    if (planned !== undefined && planned.atMs <= atMs) return;
    this.#clearTimer(key);
    const stop = timers.after(waitMs, () => this.add(key));
    this.#timers.set(key, { atMs, stop });
  }

  /** How many keys are waiting, and how many are being processed. */
  get size(): { readonly waiting: number; readonly working: number } {
    return { waiting: this.#waiting.size, working: this.#working.size };
  }

  /** How long the oldest key has been waiting; 0 if none is. */
  get oldestWaitMs(): number {
    const [sinceMs] = this.#waiting.values();
    return sinceMs === undefined ? 0 : this.#options.timers.nowMs() - sinceMs;
  }

  /** Accepts no further keys. Resolves when the current work is done. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const key of this.#timers.keys()) this.#clearTimer(key);
    this.#waiting.clear();
    this.#roundRobin.clear();
    if (this.#working.size > 0) await this.#idle.promise;
  }

  #startNext(): void {
    while (this.#waiting.size > 0 && this.#options.slice.mayContinue(() => this.#startNext())) {
      const key = this.#roundRobin.begin();
      if (key === undefined) return;
      this.#waiting.delete(key);
      this.#working.add(key);
      void this.#workOn(key);
    }
  }

  async #workOn(key: string): Promise<void> {
    try {
      await this.#options.work(key);
      this.#failures.delete(key);
    } catch (error) {
      this.#postpone(key, error);
    }
    this.#working.delete(key);
    this.#roundRobin.end(namespaceOf(key));
    if (this.#waiting.has(key)) this.#roundRobin.add(namespaceOf(key), key);
    this.#startNext();
    if (this.#working.size === 0) {
      this.#idle.resolve(undefined);
      this.#idle = Promise.withResolvers<undefined>();
    }
  }

  #postpone(key: string, error: unknown): void {
    const failures = (this.#failures.get(key) ?? 0) + 1;
    this.#failures.set(key, failures);
    const retryAfterMs = (error as { retryAfterMs?: unknown } | undefined)?.retryAfterMs;
    const waitMs = Math.max(
      typeof retryAfterMs === 'number' ? retryAfterMs : 0,
      backoffMs(this.#options.backoff, failures, this.#options.timers.random()),
    );
    this.#options.onFailure(key, error, { failures, waitMs });
    this.addAfter(key, waitMs);
  }

  #clearTimer(key: string): void {
    this.#timers.get(key)?.stop();
    this.#timers.delete(key);
  }
}

function namespaceOf(key: string): string {
  return key.slice(0, Math.max(0, key.indexOf('/')));
}
