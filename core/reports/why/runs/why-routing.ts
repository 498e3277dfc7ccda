// Part of `kubectl arpeggio why`: suggests the command that fixes a routing error, when no TaskQueue accepts a task or
// several claim it equally.
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { matchesGlob } from '#core/queues/routing/glob.ts';
import { appendCommand, createQueueCommand, patchCommand } from '../suggested-commands.ts';
import type { ObservedQueue, WhyContext } from '../why.ts';

/** Returns the command for a task whose TaskQueue does not exist. `name` is the TaskQueue that was probably meant. */
export function missingQueueCommand(
  { queue, name }: { readonly queue: string; readonly name?: string },
  namespace: string,
  { pools = [] }: WhyContext,
): string {
  const isAwaited = pools.some(({ spec }) => spec.queues.includes(queue));
  // In a namespace without pools, a queue is the first step.
  const isFirst = pools.length === 0 && name === undefined && taskQueueName(queue, '') === queue;
  return isAwaited || isFirst ? createQueueCommand(queue, namespace) : listQueuesCommand(namespace);
}

/**
 * Returns the command for a task that several TaskQueues claim. It adds the task's full name, which wins over globs, to
 * the routes of the first queue. If the second queue already has the full name, it removes the name there instead.
 */
export function routeConflictCommand(
  { queues, task }: { readonly queues: readonly string[]; readonly task: string },
  namespace: string,
  context: WhyContext,
): string {
  const [first, second] = queues.map((name) => queueNamed(name, context));
  if (first === undefined || second === undefined) return listQueuesCommand(namespace);
  const { routes = [] } = second.spec;
  if (routes.includes(task))
    return patchCommand('taskqueues', second.metadata, { routes: routes.filter((route) => route !== task) });
  const own = first.spec.routes ?? [];
  const isClaimed = own.some((route) => matchesGlob(route, task));
  return isClaimed ? appendCommand('taskqueues', first.metadata, 'routes', task) : listQueuesCommand(namespace);
}

export function queueNamed(name: string | undefined, { queues }: WhyContext): ObservedQueue | undefined {
  return queues?.find(({ metadata }) => metadata.name === name);
}

export function listQueuesCommand(namespace: string): string {
  return `kubectl arpeggio queues -n ${namespace}`;
}
