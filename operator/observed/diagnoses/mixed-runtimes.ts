// Keeps a Celery pool and a TypeScript pool from serving the same queue. A Celery worker drops a task that it does not
// know, so it would lose the tasks that are meant for the TypeScript workers.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';

/**
 * Returns a problem if an older pool of the other runtime serves one of this pool's queues. The older pool keeps the
 * queue.
 */
export function findRuntimeConflict(pool: WorkerPool, others: readonly WorkerPool[]): PoolProblem | undefined {
  const conflicting = others.find(({ metadata, spec }) => {
    const isOther = spec.runtime !== pool.spec.runtime && metadata.deletionTimestamp === undefined;
    return isOther && spec.queues.some((queue) => pool.spec.queues.includes(queue)) && isOlder(metadata, pool.metadata);
  });
  if (conflicting === undefined) return undefined;
  const { metadata, spec } = conflicting;
  const shared = spec.queues.filter((queue) => pool.spec.queues.includes(queue)).join(', ');
  const message =
    `TaskQueue ${shared} is already served by WorkerPool ${metadata.name}, which has a different runtime ` +
    `(${spec.runtime}), and Celery workers discard unregistered tasks: use a separate TaskQueue for each ` +
    'runtime, and assign the tasks with routes';
  return { reason: 'QueueOfOtherRuntime', message };
}

type Metadata = WorkerPool['metadata'];

/** Of two pools that were created in the same second, the first by name counts as the older. */
function isOlder(one: Metadata, other: Metadata): boolean {
  const [first, second] = [one, other].map(({ creationTimestamp, name }) => `${creationTimestamp} ${name}`);
  return (first ?? '') < (second ?? '');
}
