// The engine's view of task routing. A `Router`, which a controller supplies, maps a task to a `Route`: its queue and
// broker, and the properties of that queue that affect how the message is built and monitored.
import type { RunObstacle } from '#core/runs/workflow/status/verdict.ts';
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import type { QueueRetry } from '#core/runs/workflow/decide/task-transitions.ts';
import { isEscalated } from '#core/runs/workflow/evaluate/routing-class.ts';
import type { Dispatch } from '#core/runs/workflow/state/advance.ts';
import type { Slot } from '#core/runs/workflow/state/slots.ts';

/** How a message reaches a queue. */
export interface Route {
  /** The queue's name on the wire. */
  readonly queue: string;
  /** The name of the TaskQueue. Absent in runs of the command line, which have none. */
  readonly taskQueue?: string;
  /**
   * Whether an unmodified Celery worker may consume from the queue, so that errbacks must travel in a carrier
   * (`core/celery/carrier.ts`).
   */
  readonly carriesErrbacks: boolean;
  /**
   * Set when Redis alone shows whether a message is missing: all workers of the queue are Arpeggio's, which acknowledge
   * late and record in Redis which messages they hold, and the broker belongs to the run's own connection.
   */
  readonly isWatched: boolean;
  /**
   * Set when workers must be queried to find out whether a message is missing: some may be unmodified Celery workers,
   * and the broker belongs to the run's own connection.
   */
  readonly queriesWorkers: boolean;
  /** The connection whose broker has the queue. */
  readonly broker: string;
  /**
   * `Store`: the run's store can reach the broker, and publishes the message atomically with recording it. `Outbox`:
   * the operator publishes it from the run's outbox.
   */
  readonly sentBy: Dispatch['by'];
  /** The priority of a task that names none. Default: the most urgent, as on Redis. */
  readonly defaultPriority?: number;
  /** The retry policy for tasks that have none of their own. */
  readonly retry?: RetryPolicy;
  /** Set when the queue's workers also store results in their app's own store, and the broker is that of the run. */
  readonly hasOwnResults?: true;
  /** The queue is paused: workers take nothing from it. */
  readonly isPaused?: true;
  /** The queue has `perKey` or `unique`. */
  readonly hasKeyRules?: true;
  /** Results with more bytes go to the value store. Absent: the queue or its connection has no such setting. */
  readonly valuesAbove?: number;
}

/** Why a step waits although it is due. */
export type NoRoute = RunObstacle;

/**
 * Finds the route of a task among the current queues. It is called again for each publish, so a changed TaskQueue takes
 * effect at once.
 */
export type Router = (task: string, queue: string | undefined) => Route | NoRoute;

export function isRoute(found: Route | NoRoute): found is Route {
  return 'queue' in found;
}

/** Wraps a router, so that `onQueryingRoute` is called for each route with `queriesWorkers`. */
export function withQueryingRouteListener(router: Router, onQueryingRoute: () => void): Router {
  return (task, queue) => {
    const found = router(task, queue);
    if (isRoute(found) && found.queriesWorkers) onQueryingRoute();
    return found;
  };
}

/**
 * The TaskQueue that an attempt requests. Retries may request another one than the first attempt (`retry.escalateTo`).
 */
function requestedQueue(step: TaskStep, { attempt, lost }: Pick<Slot, 'attempt' | 'lost'>): string | undefined {
  return isEscalated(step, attempt - lost) ? step.retry?.escalateTo : step.queue;
}

/** Memoizes routes for the duration of one pass. */
export class RouteCache {
  readonly #router: Router;
  readonly #known = new Map<string, Route | NoRoute>();

  constructor(router: Router) {
    this.#router = router;
  }

  find(step: TaskStep, slot: Pick<Slot, 'attempt' | 'lost'>): Route | NoRoute {
    const queue = requestedQueue(step, slot);
    const key = `${queue ?? ''}/${step.task}`;
    const found = this.#known.get(key) ?? this.#router(step.task, queue);
    this.#known.set(key, found);
    return found;
  }

  /** The queue's retry policy for this attempt, if it has one. */
  readonly retryOf: QueueRetry = (step, slot) => {
    const found = this.find(step, slot);
    return isRoute(found) ? found.retry : undefined;
  };
}
