import type { TaskQueue } from '#core/resources/task-queue.ts';
import { defined } from '#core/base/defined.ts';
import { errorText } from '#core/base/error-text.ts';
import type { ConnectionFailure, OpenConnection } from '../../connections/connection-state.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { wireNameOf } from '../../observed/routed-queue.ts';

/** A queue that differs may be deleted and made again between two readings of the depths. */
export const compareAgainMs = 30_000;

interface Prepared {
  /** As JSON. */
  readonly wish: string;
  readonly difference: string | undefined;
  readonly atMs: number;
}

type Surroundings = Pick<ControllerDeps, 'connections' | 'depths' | 'nowMs'>;

/**
 * Makes the queues of TaskQueues in a broker that loses a message to a missing queue. Each queue is made once for
 * each connection that is opened, and again if somebody has deleted it or the TaskQueue wishes it otherwise.
 */
export class PreparedQueues {
  readonly #prepared = new WeakMap<OpenConnection, Map<string, Prepared>>();

  /** Resolves to the reason why there is no queue; undefined if there is one, or if the broker needs none. */
  async prepare(
    queue: TaskQueue,
    { connections, depths, nowMs }: Surroundings,
  ): Promise<ConnectionFailure | undefined> {
    const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
    const state = connections.get(ref);
    if (state.state !== 'Ready' || state.connection.broker.prepare === undefined) return undefined;
    const { connection } = state;
    const prepared = this.#prepared.get(connection) ?? new Map<string, Prepared>();
    this.#prepared.set(connection, prepared);
    const name = wireNameOf(queue);
    const isThere = depths.get(ref)?.waiting.has(name) ?? true;
    const { queueType: type, maxPriority, queueArguments } = queue.spec;
    const wish = { queue: name, ...defined({ type, maxPriority, arguments: queueArguments }) };
    const text = JSON.stringify(wish);
    if (isThere && isCurrent(prepared.get(queue.metadata.name), text, nowMs())) return undefined;
    try {
      const difference = await state.connection.broker.prepare(wish);
      prepared.set(queue.metadata.name, { wish: text, difference, atMs: nowMs() });
      return undefined;
    } catch (error) {
      return failureOf(name, error);
    }
  }

  /** How the queue differed from its TaskQueue when it was last prepared. */
  differenceOf({ metadata, spec }: TaskQueue, { connections }: Pick<Surroundings, 'connections'>): string | undefined {
    const state = connections.get({ namespace: metadata.namespace, name: spec.connection });
    return state.state === 'Ready' ? this.#prepared.get(state.connection)?.get(metadata.name)?.difference : undefined;
  }
}

function isCurrent(prepared: Prepared | undefined, wish: string, nowMs: number): boolean {
  return prepared?.wish === wish && (prepared.difference === undefined || nowMs - prepared.atMs < compareAgainMs);
}

function failureOf(name: string, error: unknown): ConnectionFailure {
  const why = errorText(error);
  if (error instanceof BrokerUnavailable && error.isRefusal && /invalid arg/.test(why)) {
    const message = `the queue ${name} could not be made: ${why}; correct spec.queueArguments, spec.queueType or spec.maxPriority`;
    return { reason: 'BrokerUnreachable', message };
  }
  if (!(error instanceof BrokerUnavailable) || !error.isForbidden)
    return { reason: 'BrokerUnreachable', message: `the queue ${name} cannot be used: ${why}` };
  const message = `the queue ${name} could not be made: ${why}; allow it to configure the queue, or make the queue yourself`;
  return { reason: 'NotPermitted', message };
}
