// Part of `kubectl arpeggio why`: reports the tasks that expired while they waited for a pool's first pod, and the
// queues whose TTL is too short for that wait.
import { parseDurationMs } from '#core/base/duration.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { poolsByQueue, queuesByName } from '../object-indexes.ts';
import { patchCommand } from '../suggested-commands.ts';
import {
  conditionOf,
  pluralize,
  type ObservedPool,
  type ObservedQueue,
  type Trouble,
  type WhyContext,
} from '../why.ts';

export function expiredTaskTroubles(pool: ObservedPool, context: WhyContext): readonly Trouble[] {
  const queues = queuesByName(context.queues ?? [], pool.spec.queues);
  return [...expiredWhileStarting(pool, queues), ...queues.flatMap((queue) => shortTtlTroubles(queue, context))];
}

/** Warns if all pools of a queue scale to zero, and none starts a pod within the queue's `x-message-ttl`. */
export function shortTtlTroubles(queue: ObservedQueue, { pools = [] }: WhyContext): readonly Trouble[] {
  const ttlMs = ttlOf(queue);
  const serving = poolsByQueue(pools, [queue.metadata.name]);
  const isTooSlow = ({ spec, status }: ObservedPool): boolean =>
    spec.autoscaling?.minReplicas === 0 && (parseDurationMs(status?.podStart?.usual ?? '') ?? 0) > ttlMs;
  const [pool] = serving;
  if (pool === undefined || !serving.every(isTooSlow)) return [];
  const sentence =
    `TaskQueue ${queue.metadata.name} drops a task that waits for ${formatDuration(ttlMs)} (x-message-ttl), but a ` +
    `pod of WorkerPool ${pool.metadata.name} usually takes ${pool.status?.podStart?.usual} to start; raise that TTL, ` +
    'or set autoscaling.minReplicas: 1';
  return [warningOf(sentence, pool)];
}

/** Only the queues of RabbitMQ have the condition MessagesKept. Redis ignores the argument. */
function ttlOf(queue: ObservedQueue): number {
  const ttlMs = queue.spec.queueArguments?.['x-message-ttl'];
  return typeof ttlMs === 'number' && conditionOf(queue, 'MessagesKept') !== undefined ? ttlMs : Infinity;
}

function warningOf(sentence: string, { metadata }: ObservedPool): Trouble {
  const command = patchCommand('workerpools', metadata, { autoscaling: { minReplicas: 1 } });
  return { why: { sentence, cause: 'TasksExpired', command }, root: sentence, level: 'Warning' };
}

function expiredWhileStarting(pool: ObservedPool, queues: readonly ObservedQueue[]): readonly Trouble[] {
  const { metadata, spec, status: { expiredTasks, podStart } = {} } = pool;
  const { autoscaling } = spec;
  if (expiredTasks === undefined || autoscaling?.minReplicas !== 0) return [];
  const { count, inferred, lastAt } = expiredTasks;
  const ttls = (inferred > 0 ? queues : [])
    .filter((queue) => ttlOf(queue) < Infinity)
    .map((queue) => ` and the x-message-ttl of TaskQueue ${queue.metadata.name} (${formatDuration(ttlOf(queue))})`);
  const sentence =
    `${pluralize(count, 'task')} expired${inferred > 0 ? ' (or left RabbitMQ in a purge)' : ''} while waiting for a ` +
    `pod of WorkerPool ${metadata.name}, most recently at ${lastAt}; raise expires${ttls.join('')} above the start time of a pod` +
    `${podStart === undefined ? '' : `, usually ${podStart.usual}`}, or set autoscaling.minReplicas: 1` +
    (autoscaling.startBeforeExpiry === false ? '; for scheduled tasks, startBeforeExpiry: true is enough' : '');
  return [warningOf(sentence, pool)];
}
