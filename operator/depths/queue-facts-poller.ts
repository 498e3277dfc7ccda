import type { Timers } from '#core/base/timers.ts';
import { errorText } from '#core/base/error-text.ts';
import type { QueueFacts } from '#core/resources/queue-facts.ts';
import type { ReadQueueFacts } from '#io/brokers/operator-broker.ts';
import { processTimers, rest } from '#io/process-timers.ts';
import type { ConnectionRegistry } from '../connections/connection-registry.ts';
import { connectionKeyOf, type ConnectionRef, type OpenConnection } from '../connections/connection-state.ts';

/** Settings of queues change seldom, and nobody's work waits for them. */
const usualPollMs = 10_000;
/** While a queue is missing that the operator is about to make. */
const soonMs = 1_000;

/** The last answer of a broker. */
export type FactsReading = ReadonlyMap<string, QueueFacts> | { readonly unavailable: string };

export interface QueueFactsPollerOptions {
  readonly connections: Pick<ConnectionRegistry, 'get' | 'subscribe'>;
  /** Wire names of the queues of a connection. */
  readonly queuesOf: (ref: ConnectionRef) => readonly string[];
  /** Called after each answer with the connection. */
  readonly onAnswer: (ref: ConnectionRef, reading: FactsReading) => void;
  readonly pollEveryMs?: number;
  readonly timers?: Timers | undefined;
}

interface Poll {
  readonly connection: OpenConnection;
  readonly ended: AbortController;
  reading?: FactsReading;
}

/** Asks every broker that has `readQueueFacts`, now and then. */
export class QueueFactsPoller {
  readonly #options: QueueFactsPollerOptions;
  readonly #timers: Timers;
  readonly #polls = new Map<string, Poll>();
  readonly #unsubscribe: () => void;

  constructor(options: QueueFactsPollerOptions) {
    this.#options = options;
    this.#timers = options.timers ?? processTimers;
    this.#unsubscribe = options.connections.subscribe((ref) => this.#follow(ref));
  }

  /** The last answer. Undefined while there is none, or if the broker cannot be asked. */
  get(ref: ConnectionRef): FactsReading | undefined {
    return this.#polls.get(connectionKeyOf(ref))?.reading;
  }

  close(): void {
    this.#unsubscribe();
    for (const { ended } of this.#polls.values()) ended.abort();
    this.#polls.clear();
  }

  #follow(ref: ConnectionRef): void {
    const key = connectionKeyOf(ref);
    const state = this.#options.connections.get(ref);
    const known = this.#polls.get(key);
    if (state.state === 'Ready' && known?.connection === state.connection) return;
    known?.ended.abort();
    this.#polls.delete(key);
    if (state.state !== 'Ready' || state.connection.broker.readQueueFacts === undefined) return;
    const poll = { connection: state.connection, ended: new AbortController() };
    this.#polls.set(key, poll);
    void this.#run(poll, state.connection.broker.readQueueFacts);
  }

  async #run(poll: Poll, read: ReadQueueFacts): Promise<void> {
    const { ref } = poll.connection;
    const { signal } = poll.ended;
    const { queuesOf, pollEveryMs = usualPollMs } = this.#options;
    while (!signal.aborted) {
      const queues = queuesOf(ref);
      const reading = await read(queues).catch((error: unknown) => ({ unavailable: errorText(error) }));
      this.#take(poll, reading);
      const isWhole = 'unavailable' in reading || queues.every((queue) => reading.has(queue));
      await rest(this.#timers, isWhole ? pollEveryMs : soonMs, signal).catch(() => undefined);
    }
  }

  #take(poll: Poll, reading: FactsReading): void {
    if (poll.ended.signal.aborted) return;
    poll.reading = reading;
    this.#options.onAnswer(poll.connection.ref, reading);
  }
}
