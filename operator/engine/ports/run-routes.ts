// Resolves the route (queue and broker) of any task of one run, given the index of its state slot (its stored state).
import { stepAt, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import type { Decision } from '#core/runs/workflow/decide/decide.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { readSlot, type Slot } from '#core/runs/workflow/state/slots.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { isRoute, RouteCache, type Route, type Router } from './route.ts';

/** Routes follow the current TaskQueues, so they may differ from those at the time of publishing. */
export class RunRoutes {
  readonly #router: Router;

  constructor(router: Router) {
    this.#router = router;
  }

  /** Returns a cache for one pass, in which each route is looked up once. */
  newCache(): RouteCache {
    return new RouteCache(this.#router);
  }

  /** The route of a state slot's task; undefined while there is none. */
  find({ plan, state }: Pick<RunView, 'plan' | 'state'>, slot: number, routes = this.newCache()): Route | undefined {
    return routeOf(stepAt(plan, stepMemberOfSlot(state.maps, slot).step), readSlot(state.slots, slot), routes);
  }

  /** Why a state slot's task has no route; undefined if it has one. */
  whyNone({ plan, state }: Pick<RunView, 'plan' | 'state'>, slot: number): string | undefined {
    const step = stepAt(plan, stepMemberOfSlot(state.maps, slot).step);
    const found = step.kind === 'Task' ? this.newCache().find(step, readSlot(state.slots, slot)) : undefined;
    return found === undefined || isRoute(found) ? undefined : found.message;
  }

  /**
   * The route of an attempt that a decision ended. It is found from the state slot's previous bytes, because the slot
   * may already hold the next attempt, which may go to another queue.
   */
  findForEndedAttempt(plan: Plan, { state, before }: Decision, slot: number, routes: RouteCache): Route | undefined {
    const bytes = before.get(slot);
    if (bytes === undefined) return undefined;
    return routeOf(stepAt(plan, stepMemberOfSlot(state.maps, slot).step), readSlot(bytes, 0), routes);
  }
}

function routeOf(step: PlanStep, slot: Slot, routes: RouteCache): Route | undefined {
  if (step.kind !== 'Task') return undefined;
  const found = routes.find(step, slot);
  return isRoute(found) ? found : undefined;
}
