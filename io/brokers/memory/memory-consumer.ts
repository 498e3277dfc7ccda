// The `Consumer` through which a worker claims and acknowledges messages of the in-memory broker, in local runs and
// tests.
import { isSuspicionCleared } from '#core/celery/headers/suspicion.ts';
import type { ResultStore } from '../../results/result-store.ts';
import { processTimers } from '../../process-timers.ts';
import type { Consumer, ControlHandler, Delivery, Settlement } from '../broker.ts';
import type { MemoryBroker } from './memory-broker.ts';
import { claimMessages } from './memory-claim.ts';

export interface MemoryConsumerOptions {
  readonly broker: MemoryBroker;
  readonly results: ResultStore;
  readonly queues: readonly string[];
  readonly podUid: string;
}

export class MemoryConsumer implements Consumer {
  readonly incarnation: string;
  isCordoned = false;
  readonly #options: MemoryConsumerOptions;
  #queues: readonly string[];
  #claimed = 0;
  #firstQueueIndex = 0;
  /** Whether the latest claim found only messages that this worker may not run, and nothing has changed since. */
  #isBlocked = false;
  readonly #unsubscribeWake: () => void;
  /** The worker death of which each claimed suspect is suspected, by tag. */
  readonly #suspects = new Map<string, string>();
  #isClosed = false;
  #wake: (() => void) | undefined;
  #unsubscribeControl: (() => void) | undefined;

  constructor(options: MemoryConsumerOptions) {
    this.#options = options;
    this.#queues = options.queues;
    this.incarnation = `${options.podUid}.${options.broker.begin(options.podUid)}`;
    this.#unsubscribeWake = options.broker.onWake(() => (this.#isBlocked = false));
  }

  claim(maxMessages: number, atWork = 0): Promise<readonly Delivery[]> {
    const { broker, podUid } = this.#options;
    const queues = this.#queues;
    this.isCordoned = broker.cordonMsOf(podUid) > 0;
    if (this.isCordoned) return Promise.resolve([]);
    const rotated = [...queues.slice(this.#firstQueueIndex), ...queues.slice(0, this.#firstQueueIndex)];
    const inOrder = broker.traffic.inOrder(rotated, () => processTimers.random());
    const { incarnation } = this;
    const deliveries = claimMessages(broker, {
      incarnation,
      queues: inOrder,
      maxMessages,
      atWork,
      firstTag: this.#claimed,
    });
    this.#claimed += deliveries.length;
    for (const { tag, suspicion } of deliveries) if (suspicion !== undefined) this.#suspects.set(tag, suspicion.death);
    this.#isBlocked = deliveries.length === 0 && queues.some((queue) => broker.count(queue) > 0);
    if (deliveries.length > 0) this.#firstQueueIndex = (this.#firstQueueIndex + 1) % queues.length;
    return Promise.resolve(deliveries);
  }

  async settle(batch: readonly Settlement[]): Promise<void> {
    const { broker, results } = this.#options;
    for (const { publications, results: writes, deadLetters, tag, isRetry = false } of batch) {
      if (isRetry) await results.store(writes);
      await broker.publish(publications);
      if (!isRetry) await results.store(writes);
      broker.dead.push(
        ...deadLetters.filter((each) => each.needsKeepFailed !== true || broker.traffic.keepsFailures(each.queue)),
      );
      if (tag === undefined) continue;
      broker.release(tag);
      const death = this.#suspects.get(tag);
      this.#suspects.delete(tag);
      if (death !== undefined && isSuspicionCleared(publications)) broker.deaths.clear(death);
    }
  }

  /** This broker does not deduplicate calls. */
  endPrimary(): Promise<void> {
    return Promise.resolve();
  }

  requeue(deliveries: readonly Delivery[]): Promise<void> {
    for (const delivery of deliveries.toReversed()) this.#options.broker.requeue(delivery);
    return Promise.resolve();
  }

  takeFrom(queues: readonly string[]): void {
    this.#queues = queues;
    this.#wake?.();
  }

  async awaitWork(signal: AbortSignal): Promise<void> {
    const { broker } = this.#options;
    const hasWork = !this.isCordoned && !this.#isBlocked && this.#queues.some((queue) => broker.count(queue) > 0);
    if (signal.aborted || this.#isClosed || hasWork) return;
    const { promise, resolve } = Promise.withResolvers<undefined>();
    this.#wake = () => resolve(undefined);
    const unsubscribe = broker.onWake(this.#wake);
    signal.addEventListener('abort', this.#wake, { once: true });
    await promise;
    unsubscribe();
    signal.removeEventListener('abort', this.#wake);
  }

  serveRemoteControl(nodename: string, answer: ControlHandler): Promise<void> {
    this.#unsubscribeControl = this.#options.broker.onControl({ nodename, answer });
    return Promise.resolve();
  }

  close(): void {
    this.#unsubscribeControl?.();
    this.#unsubscribeWake();
    this.#isClosed = true;
    this.#wake?.();
  }
}
