// Names the tasks whose Celery `rate_limit` would grow with the pods of a generated WorkerPool.
import { tasksOfQueues, type AppDescription } from './app-description.ts';
import { firstNames } from './first-names.ts';

/** `queues` are the pool's queues, by their names in the broker. Undefined if none of their tasks has a limit. */
export function rateLimitAdvice(app: AppDescription, queues: readonly (string | undefined)[]): string | undefined {
  const served = tasksOfQueues(app, queues);
  const limited = Object.entries(app.rateLimits).filter(([task]) => served.includes(task));
  if (limited.length === 0) return undefined;
  return (
    `the rate_limit of ${firstNames(limited.map(([task, rate]) => `${task} (${rate})`))} counts for each pod, so more ` +
    'pods multiply it. For a limit across all pods, route such a task to a queue of its own, and set rateLimit in ' +
    'that TaskQueue.'
  );
}
