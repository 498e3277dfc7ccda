// Resolves the TaskQueue names in a WorkerPool's `spec.queues` to their connection and their names in the broker. It
// fails if a queue is missing, or if the queues use different connections.
import { fail, ok, type Result } from '#core/base/result.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { PoolProblem } from '../conditions/pool-ready-facts.ts';
import type { ConnectionRef } from '../connections/connection-state.ts';
import { wireNameOf } from './task-queues.ts';

/** The queues that a pool serves: their one connection, and their broker names. */
export interface PoolQueues {
  readonly ref: ConnectionRef;
  readonly queueNames: readonly string[];
  /** The queues with `inFlightRecord: Synchronous`. Absent if there are none. */
  readonly synchronousQueues?: readonly string[];
}

interface Resolved {
  readonly found: readonly (TaskQueue | undefined)[];
  readonly queues: Result<PoolQueues, PoolProblem>;
}

/**
 * Cached objects are replaced and never mutated, so a result is valid while the pool and its TaskQueues are the same
 * objects.
 */
const resolved = new WeakMap<WorkerPool, Resolved>();

/** Like `resolvePoolQueues`, but cached, because each pool is resolved whenever any related pool is reconciled. */
export function queuesOfPool(
  pool: WorkerPool,
  findQueue: (name: string) => TaskQueue | undefined,
): Result<PoolQueues, PoolProblem> {
  const found = pool.spec.queues.map(findQueue);
  const known = resolved.get(pool);
  if (known !== undefined && found.every((queue, at) => queue === known.found[at])) return known.queues;
  const queues = resolvePoolQueues(pool, findQueue);
  resolved.set(pool, { found, queues });
  return queues;
}

/** Finds the TaskQueues that a pool names. `findQueue` looks them up in the pool's namespace. */
export function resolvePoolQueues(
  pool: WorkerPool,
  findQueue: (name: string) => TaskQueue | undefined,
): Result<PoolQueues, PoolProblem> {
  const found = pool.spec.queues.map((name) => ({ name, queue: findQueue(name) }));
  const missing = found.filter(({ queue }) => queue === undefined).map(({ name }) => name);
  if (missing.length > 0)
    return fail({ reason: 'QueueNotFound', ...reportCause('QueueNotFound', { queues: missing }) });
  const queues = found.flatMap(({ queue }) => queue ?? []);
  const connections = [...new Set(queues.map(({ spec }) => spec.connection))];
  const [name = '', ...others] = connections;
  if (others.length > 0) {
    const message =
      `the pool's queues use different connections (${connections.join(', ')}), but a pool can use only one: ` +
      'create a pool for each connection';
    return fail({ reason: 'QueuesWithDifferentConnections', message });
  }
  const synchronousQueues = queues.filter(({ spec }) => spec.inFlightRecord === 'Synchronous').map(wireNameOf);
  return ok({
    ref: { namespace: pool.metadata.namespace, name },
    queueNames: queues.map(wireNameOf),
    ...(synchronousQueues.length > 0 ? { synchronousQueues } : {}),
  });
}
