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
      const otherRoute = other.routes.find((each) => claimEqually(route, each));
      if (otherRoute !== undefined) return { route, other, otherRoute };
    }
  }
  return undefined;
}

interface Claim {
  readonly queue: RoutedQueue;
  readonly route: string;
}

/** Like `findRouteConflict`, for many queues at once: for each queue, its conflict with an earlier one. */
export function findRouteConflicts(queues: readonly RoutedQueue[]): readonly (RouteConflict | undefined)[] {
  const claims = new Map<string, Claim[]>();
  return queues.map((queue) => {
    const conflicts = queue.routes.flatMap((route): RouteConflict[] => {
      const found = claims
        .get(meetingPoint(route))
        ?.find((claim) => claim.queue.name !== queue.name && claimEqually(route, claim.route));
      return found === undefined ? [] : [{ route, other: found.queue, otherRoute: found.route }];
    });
    for (const route of queue.routes) {
      const there = claims.get(meetingPoint(route));
      if (there === undefined) claims.set(meetingPoint(route), [{ queue, route }]);
      else there.push({ queue, route });
    }
    return conflicts[0];
  });
}

function claimEqually(one: string, other: string): boolean {
  if (one === other) return true;
  return isGlob(one) && isGlob(other) && meetingPoint(one) === meetingPoint(other) && globsOverlap(one, other);
}

/** A key that two routes share if they can tie: the task's name, or the literal prefix of a glob. */
export function meetingPoint(route: string): string {
  return isGlob(route) ? `${route.slice(0, literalPrefixLength(route))}*` : route;
}
