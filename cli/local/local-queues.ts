// Routes the tasks of a local run to queues, by the same rules as in a cluster.
import { defined } from '#core/base/defined.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { buildRouteTable, resolveQueue, type RoutedQueue } from '#core/queues/routing/route-table.ts';
import type { Route, Router } from '#operator/engine/ports/route.ts';

/** The queue for tasks that name no queue and match no route. */
export const fallbackQueue = 'default';

/**
 * The queues of a local run: the TaskQueues in its file, plus an implicit queue for every other name that the spec
 * uses.
 */
export class LocalQueues {
  readonly router: Router;
  /** The names of the queues in the broker (`queueName`). */
  readonly names: readonly string[];

  constructor(
    declared: readonly RoutedQueue[],
    named: Iterable<string>,
    defaultQueue: string | undefined,
    isPython: (task: string) => boolean = () => false,
  ) {
    const names = [...new Set([...named, ...(defaultQueue === undefined ? [] : [defaultQueue]), fallbackQueue])];
    const implicitQueues = names.filter((name) => declared.every((queue) => queue.name !== name)).map(implicitQueue);
    const queues = [...declared, ...implicitQueues];
    const table = buildRouteTable(queues);
    this.names = [...new Set(queues.map(({ queueName }) => queueName))];
    this.router = (task, queue) => {
      const request = { task, ...(queue === undefined ? {} : { queue }) };
      const found = resolveQueue(table, defaultQueue === undefined ? request : { ...request, defaultQueue });
      return found.ok ? routeTo(found.value, isPython(task)) : found.error;
    };
  }
}

function implicitQueue(name: string): RoutedQueue {
  return { name, queueName: name, connection: defaultConnectionName, routes: [] };
}

function routeTo({ queueName, connection, valuesAbove }: RoutedQueue, isForPython: boolean): Route {
  return {
    queue: queueName,
    carriesErrbacks: isForPython,
    // Python tasks are not watched for missing messages, because a step that has replaced itself has no message for a
    // while. The Python worker reports the end of every task, so none is missed.
    isWatched: !isForPython,
    queriesWorkers: false,
    broker: connection,
    sentBy: 'Store',
    ...defined({ valuesAbove }),
  };
}
