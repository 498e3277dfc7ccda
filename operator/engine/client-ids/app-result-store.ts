// Some Celery apps have their own result backend, which only their workers can reach. The operator must therefore ask a
// worker to write results there. For one run, this file finds a queue whose workers can do that. It also finds the
// tasks whose own workers do not write to that backend.
import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import { isRoute, RouteCache, type Route, type Router } from '../ports/route.ts';

interface Reach {
  readonly route: Route | undefined;
  readonly missedBy: ReadonlySet<TaskStep>;
}

/** Computed from the routes at first use, and then cached. */
export class AppResultStoreRoutes {
  readonly #plan: Plan;
  readonly #router: Router;
  #known: Reach | undefined;

  constructor(plan: Plan, router: Router) {
    this.#plan = plan;
    this.#router = router;
  }

  /** A queue whose workers can write to the app's store. Undefined if no task of the run goes to one. */
  get route(): Route | undefined {
    return this.#reach().route;
  }

  /** Whether the app has its own store, and the workers of this task do not write to it. */
  isMissedBy(task: TaskStep): boolean {
    return this.#reach().missedBy.has(task);
  }

  get isMissedBySome(): boolean {
    return this.#reach().missedBy.size > 0;
  }

  #reach(): Reach {
    if (this.#known !== undefined) return this.#known;
    const routes = new RouteCache(this.#router);
    const tasks = this.#plan.steps.filter((step) => step.kind === 'Task');
    const all = tasks.map((task) => routes.find(task, { attempt: 0, lost: 0 }));
    const writing = all.map((found) => (isRoute(found) && found.hasOwnResults ? found : undefined));
    const route = writing.find((found) => found !== undefined);
    this.#known = { route, missedBy: new Set(route === undefined ? [] : tasks.filter((_, at) => !writing[at])) };
    return this.#known;
  }
}
