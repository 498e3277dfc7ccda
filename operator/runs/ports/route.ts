import type { WorkflowReason } from '#core/resources/reasons.ts';
import type { RetryPolicy } from '#core/canvas/element.ts';
import type { TaskStep } from '#core/canvas/plan.ts';
import type { QueueRetry } from '#core/workflow/decide/record.ts';
import { isEscalated } from '#core/workflow/evaluate/due-way.ts';
import type { Dispatch } from '#core/workflow/state/advance.ts';
import type { Slot } from '#core/workflow/state/slots.ts';

/** How a message reaches a queue. */
export interface Route {
  /** The queue's name on the wire. */
  readonly queue: string;
  /** The name of the TaskQueue. Absent in runs of the command line, which have none. */
  readonly taskQueue?: string;
  /**
   * An unmodified Celery worker may take from the queue, so errbacks travel in a carrier (`core/celery/carrier.ts`).
   */
  readonly carriesErrbacks: boolean;
  /**
   * Set when Redis alone shows whether a message is missing: every worker of the queue is one of Arpeggio's, which
   * acknowledge late and note in Redis which messages they hold, and the broker is that of the run's own connection.
   */
  readonly isWatched: boolean;
  /**
   * Set when workers have to be asked whether a message is missing: some may be Celery's own, and the broker is that of
   * the run's own connection.
   */
  readonly isAsked: boolean;
  /** The connection whose broker has the queue. */
  readonly broker: string;
  /**
   * `Store`: the run's store reaches that broker, and sends the message in the step that records it. `Outbox`: the
   * operator sends it.
   */
  readonly sentBy: Dispatch['by'];
  /** The priority with which the broker serves a task that names none. Default: the most urgent, as on Redis. */
  readonly usualPriority?: number;
  /** For tasks without a policy of their own. */
  readonly retry?: RetryPolicy;
  /** Set when the queue's workers also store results in their app's own store, and the broker is that of the run. */
  readonly hasOwnResults?: true;
  /** Workers take nothing from the queue. */
  readonly isPaused?: true;
  /** The queue has `perKey` or `unique`. */
  readonly hasKeyRules?: true;
  /** Results with more bytes go to the value store. Absent: the queue or its connection has no such setting. */
  readonly valuesAbove?: number;
}

/** Why a step waits although it is due. */
export interface NoRoute {
  readonly reason: WorkflowReason;
  readonly message: string;
}

/**
 * Finds the route of a task among the queues of this moment. It is asked again at each publish, so a changed TaskQueue
 * counts at once.
 */
export type Router = (task: string, queue: string | undefined) => Route | NoRoute;

export function isRoute(found: Route | NoRoute): found is Route {
  return 'queue' in found;
}

/** Wraps a router: `tell` is called for each route with `isAsked`. */
export function tellingAsked(router: Router, tell: () => void): Router {
  return (task, queue) => {
    const found = router(task, queue);
    if (isRoute(found) && found.isAsked) tell();
    return found;
  };
}

/**
 * The TaskQueue that an attempt asks for. Retries may ask for another one than the first attempt (`retry.escalateTo`).
 */
function askedQueue(step: TaskStep, { attempt, lost }: Pick<Slot, 'attempt' | 'lost'>): string | undefined {
  return isEscalated(step, attempt - lost) ? step.retry?.escalateTo : step.queue;
}

/** The routes found during one turn. Each is looked up only once. */
export class RoutesOfTurn {
  readonly #router: Router;
  readonly #known = new Map<string, Route | NoRoute>();

  constructor(router: Router) {
    this.#router = router;
  }

  find(step: TaskStep, slot: Pick<Slot, 'attempt' | 'lost'>): Route | NoRoute {
    const queue = askedQueue(step, slot);
    const key = `${queue ?? ''}/${step.task}`;
    const found = this.#known.get(key) ?? this.#router(step.task, queue);
    this.#known.set(key, found);
    return found;
  }

  /** When the task is tried again after this attempt, if its queue says so. */
  readonly retryOf: QueueRetry = (step, slot) => {
    const found = this.find(step, slot);
    return isRoute(found) ? found.retry : undefined;
  };
}
