import type { TaskQueue } from '#core/resources/task-queue.ts';
import { defined } from '#core/base/defined.ts';
import { errorText } from '#core/base/error-text.ts';
import type { ConnectionFailure, OpenConnection } from '../../connections/connection-state.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { wireNameOf } from '../../observed/routed-queue.ts';

/**
 * Makes the queues of TaskQueues in a broker that loses a message to a missing queue. Each queue is made once for
 * each connection that is opened, and again if somebody has deleted it or the TaskQueue wishes it otherwise.
 */
export class PreparedQueues {
  readonly #prepared = new WeakMap<OpenConnection, Set<string>>();

  /** Resolves to the reason why there is no queue; undefined if there is one, or if the broker needs none. */
  async prepare(
    queue: TaskQueue,
    { connections, depths }: Pick<ControllerDeps, 'connections' | 'depths'>,
  ): Promise<ConnectionFailure | undefined> {
    const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
    const state = connections.get(ref);
    if (state.state !== 'Ready' || state.connection.broker.prepare === undefined) return undefined;
    const { connection } = state;
    const prepared = this.#prepared.get(connection) ?? new Set();
    this.#prepared.set(connection, prepared);
    const name = wireNameOf(queue);
    const isThere = depths.get(ref)?.waiting.has(name) ?? true;
    const { queueType: type, maxPriority } = queue.spec;
    const wish = { queue: name, ...defined({ type, maxPriority }) };
    if (prepared.has(JSON.stringify(wish)) && isThere) return undefined;
    try {
      await state.connection.broker.prepare(wish);
      prepared.add(JSON.stringify(wish));
      return undefined;
    } catch (error) {
      return failureOf(name, error);
    }
  }
}

function failureOf(name: string, error: unknown): ConnectionFailure {
  const why = errorText(error);
  if (!(error instanceof BrokerUnavailable) || !error.isForbidden)
    return { reason: 'BrokerUnreachable', message: `the queue ${name} cannot be used: ${why}` };
  const message = `the queue ${name} could not be made: ${why}; allow it to configure the queue, or make the queue yourself`;
  return { reason: 'NotPermitted', message };
}
