import type { Condition } from '#core/resources/condition.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { Verdict } from '../../conditions/condition-list.ts';
import { judgeMessagesKept } from '../../conditions/messages-kept.ts';
import { connectionKeyOf, type ConnectionRef } from '../../connections/connection-state.ts';
import { inFlightOf } from '../../depths/depth-reading.ts';
import { QueueFactsPoller, type FactsReading } from '../../depths/queue-facts-poller.ts';
import { queuesOf, wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps } from '../controller-deps.ts';

type Deps = Pick<ControllerDeps, 'connections' | 'depths' | 'reflectors' | 'timers'>;

/** What TaskQueues show of the facts that their broker tells (`readQueueFacts`). */
export class QueueFactsWatch {
  readonly #deps: Deps;
  #poller: QueueFactsPoller | undefined;
  /** By connection and queue: the messages of workers that are in no WorkerPool. */
  readonly #elsewhere = new Map<string, ReadonlyMap<string, number>>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Begins to ask. Calls the listener after each answer, until the returned function is called. */
  follow(listener: (ref: ConnectionRef) => void): () => void {
    const { connections, timers, reflectors } = this.#deps;
    const poller = new QueueFactsPoller({
      ...{ connections, timers },
      queuesOf: (ref) => [...new Set(queuesOf(reflectors, ref).map(wireNameOf))],
      onAnswer: (ref, reading) => {
        this.#elsewhere.set(connectionKeyOf(ref), this.#countElsewhere(ref, reading));
        listener(ref);
      },
    });
    this.#poller = poller;
    return () => poller.close();
  }

  /** The condition MessagesKept. Undefined if the broker never drops messages or is not known, or there is no answer yet. */
  judge(queue: TaskQueue): Verdict | undefined {
    const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
    const state = this.#deps.connections.get(ref);
    if (state.state !== 'Ready' || !state.connection.broker.traits.mayDropWaiting) return undefined;
    const { traits, readQueueFacts } = state.connection.broker;
    const queueName = wireNameOf(queue);
    const judge = (known: Parameters<typeof judgeMessagesKept>[1]): Verdict =>
      judgeMessagesKept(queueName, known, { connection: ref.name, brokerName: traits.name });
    if (readQueueFacts === undefined) return judge({ state: 'NotAsked' });
    const reading = this.#poller?.get(ref);
    if (reading === undefined) return undefined;
    if ('unavailable' in reading) return judge({ state: 'Unavailable', message: reading.unavailable });
    const facts = reading.get(queueName);
    return facts === undefined ? undefined : judge({ state: 'Known', facts });
  }

  /** The conditions in the queue's status, without MessagesKept if its broker is now one that never drops messages. */
  withoutOutdated({ metadata, spec, status }: TaskQueue): readonly Condition[] {
    const state = this.#deps.connections.get({ namespace: metadata.namespace, name: spec.connection });
    const isOutdated = state.state === 'Ready' && !state.connection.broker.traits.mayDropWaiting;
    return (status?.conditions ?? []).filter(({ type }) => !isOutdated || type !== 'MessagesKept');
  }

  /** How many messages of a queue are with workers that Redis has no record of. */
  countElsewhere(ref: ConnectionRef, queueName: string): number {
    // The connection may have been closed since, or lead to another server.
    if (this.#poller?.get(ref) === undefined) return 0;
    return this.#elsewhere.get(connectionKeyOf(ref))?.get(queueName) ?? 0;
  }

  #countElsewhere(ref: ConnectionRef, reading: FactsReading): ReadonlyMap<string, number> {
    const depths = this.#deps.depths.get(ref);
    if ('unavailable' in reading || depths === undefined) return new Map();
    const count = (queue: string, unacknowledged = 0): number =>
      Math.max(0, unacknowledged - (inFlightOf(depths, queue) ?? 0));
    return new Map([...reading].map(([queue, facts]) => [queue, count(queue, facts.unacknowledged)]));
  }
}
