// Derives the name of a TaskQueue, which must be a valid Kubernetes object name, from the name of a Celery queue.

const maxNameLength = 253;

/** Celery's own queue for tasks without a route, unless the app sets `task_default_queue`. */
export const celeryDefaultQueue = 'celery';
/** The TaskQueue for tasks without a route. */
export const defaultTaskQueue = 'default';

/**
 * The queue's name in lower case, with `-` for characters that an object name cannot have. The app's default queue
 * becomes `default`. Undefined if the result is empty or too long.
 */
export function taskQueueName(queue: string, defaultQueue: string = celeryDefaultQueue): string | undefined {
  if (queue === defaultQueue) return defaultTaskQueue;
  const name = queue
    .toLowerCase()
    .replace(/[^a-z0-9.]+/g, '-')
    .replace(/[-.]*\.[-.]*/g, '.')
    .replace(/^[-.]+|[-.]+$/g, '');
  return name === '' || name.length > maxNameLength ? undefined : name;
}
