// Detects TaskQueues whose routes match some task with equal precedence, which makes the routing of that task
// ambiguous.
import { globsOverlap, isGlob, literalPrefixLength } from './glob.ts';
import type { RoutedQueue } from './route-table.ts';

/** A route that ties with a route of another queue. A task that matches both would have to wait. */
export interface RouteConflict {
  readonly route: string;
  readonly other: RoutedQueue;
  readonly otherRoute: string;
}

/** The first route of `queue` that ties with one of another queue, or undefined. */
export function findRouteConflict(queue: RoutedQueue, others: readonly RoutedQueue[]): RouteConflict | undefined {
  for (const other of others) {
    if (other.name === queue.name) continue;
    for (const route of queue.routes) {
      const otherRoute = other.routes.find((each) => routesConflict(route, each));
      if (otherRoute !== undefined) return { route, other, otherRoute };
    }
  }
  return undefined;
}

interface QueueRoute {
  readonly queue: RoutedQueue;
  readonly route: string;
}

/** Like `findRouteConflict`, for many queues at once: for each queue, its conflict with an earlier one. */
export function findRouteConflicts(queues: readonly RoutedQueue[]): readonly (RouteConflict | undefined)[] {
  const routesByKey = new Map<string, QueueRoute[]>();
  return queues.map((queue) => {
    const conflicts = queue.routes.flatMap((route): RouteConflict[] => {
      const found = routesByKey
        .get(conflictKeyOf(route))
        ?.find((entry) => entry.queue.name !== queue.name && routesConflict(route, entry.route));
      return found === undefined ? [] : [{ route, other: found.queue, otherRoute: found.route }];
    });
    for (const route of queue.routes) {
      const existing = routesByKey.get(conflictKeyOf(route));
      if (existing === undefined) routesByKey.set(conflictKeyOf(route), [{ queue, route }]);
      else existing.push({ queue, route });
    }
    return conflicts[0];
  });
}

function routesConflict(one: string, other: string): boolean {
  if (one === other) return true;
  return isGlob(one) && isGlob(other) && conflictKeyOf(one) === conflictKeyOf(other) && globsOverlap(one, other);
}

/** A key that two routes share if they can tie: the task's name, or the literal prefix of a glob. */
export function conflictKeyOf(route: string): string {
  return isGlob(route) ? `${route.slice(0, literalPrefixLength(route))}*` : route;
}
