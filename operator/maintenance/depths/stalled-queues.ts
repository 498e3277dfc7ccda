// Detects stalled queues: messages are waiting, but no worker has taken one for ten seconds. It is fed with every
// reading of queue depths.
import { Listeners } from '#core/base/listeners.ts';
import { connectionKeyOf, type ConnectionRef } from '../../connections/connection-state.ts';
import type { DepthReading } from './depth-reading.ts';
import { waitingForWorkers } from './keyed-queues.ts';

/** A busy Celery worker may go this long between two tasks without taking a message. */
const stalledAfterMs = 10_000;

export interface StalledQueue {
  readonly ref: ConnectionRef;
  /** The queue's name on the wire. */
  readonly queueName: string;
}

/** Messages wait in a queue, and no worker was seen to take one since `sinceMs`. */
interface Wait extends StalledQueue {
  readonly sinceMs: number;
  /** Whether messages already waited at the first reading. */
  readonly isFirst: boolean;
  waiting: number;
  isStalled: boolean;
}

/**
 * A queue is stalled if no Arpeggio worker has claimed one of its messages, and their number has not changed, for
 * `stalledAfterMs`. Once it is stalled, the number may grow. Messages that wait for their key do not stall a queue.
 */
export class StalledQueues {
  readonly #nowMs: () => number;
  readonly #waits = new Map<string, Map<string, Wait>>();
  /** Caches the results of `in` until the next change, because every reconciliation of a Workflow calls it. */
  readonly #stalledIn = new Map<string, readonly StalledQueue[]>();
  readonly #listeners = new Listeners<[queue: StalledQueue]>();

  /** `nowMs` is a monotonic clock, in milliseconds. */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  record(ref: ConnectionRef, reading: DepthReading | undefined): void {
    if (reading === undefined) this.#waits.delete(connectionKeyOf(ref));
    else this.#update(ref, reading);
    this.#stalledIn.delete(ref.namespace);
  }

  /** Whether no worker takes the messages of a queue. Undefined until the queue has been watched for long enough. */
  isStalled({ ref, queueName }: StalledQueue): boolean | undefined {
    const waits = this.#waits.get(connectionKeyOf(ref));
    const wait = waits?.get(queueName);
    if (waits === undefined || (wait?.isFirst === true && !wait.isStalled)) return undefined;
    return wait?.isStalled ?? false;
  }

  /** The stalled queues of a namespace. */
  in(namespace: string): readonly StalledQueue[] {
    const known = this.#stalledIn.get(namespace);
    if (known !== undefined) return known;
    const stalled: StalledQueue[] = [];
    for (const waits of this.#waits.values()) {
      for (const wait of waits.values()) if (wait.isStalled && wait.ref.namespace === namespace) stalled.push(wait);
    }
    this.#stalledIn.set(namespace, stalled);
    return stalled;
  }

  /** Calls the listener when a queue becomes stalled, and when it no longer is. */
  subscribe(listener: (queue: StalledQueue) => void): () => void {
    return this.#listeners.add(listener);
  }

  #update(ref: ConnectionRef, reading: DepthReading): void {
    const { waiting, taken } = reading;
    const key = connectionKeyOf(ref);
    const before = this.#waits.get(key);
    const held = new Set(taken?.flatMap(({ queue, count }) => (count > 0 ? [queue] : [])));
    const waits = new Map<string, Wait>();
    this.#waits.set(key, waits);
    for (const [queueName, count] of waiting) {
      const known = before?.get(queueName);
      const isWaiting = waitingForWorkers(reading, queueName) > 0 && taken !== undefined && !held.has(queueName);
      const continues = isWaiting && known !== undefined && isSameWait(known, count);
      if (isWaiting) waits.set(queueName, continues ? known : this.#newWait({ ref, queueName }, before === undefined));
      this.#updateStalled(waits.get(queueName), known, count);
    }
  }

  #newWait(queue: StalledQueue, isFirst: boolean): Wait {
    return { ...queue, sinceMs: this.#nowMs(), isFirst, waiting: 0, isStalled: false };
  }

  #updateStalled(wait: Wait | undefined, known: Wait | undefined, count: number): void {
    if (known?.isStalled === true && wait !== known) this.#notify(known);
    if (wait === undefined) return;
    wait.waiting = count;
    if (wait.isStalled || this.#nowMs() - wait.sinceMs < stalledAfterMs) return;
    wait.isStalled = true;
    this.#notify(wait);
  }

  #notify(queue: StalledQueue): void {
    this.#stalledIn.delete(queue.ref.namespace);
    this.#listeners.notify(queue);
  }
}

/**
 * Whether the same wait continues. While the number of messages grows, there is no way to know whether some are also
 * being taken, so only a queue that is already stalled may grow.
 */
function isSameWait({ waiting, isStalled }: Wait, count: number): boolean {
  return waiting === count || (isStalled && waiting < count);
}
