import { defined } from '#core/base/defined.ts';
import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import type { Waits } from '#io/objectless/small-state.ts';
import { isRoute, RoutesOfTurn, type NoRoute, type Route, type Router } from '../runs/ports/route.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import { NamespaceRoutes, runRouter } from '../controllers/workflow/workflow-router.ts';
import { aheadGroup } from '../observed/object-groups.ts';
import type { Reflectors } from '../observed/reflectors.ts';
import { priorityOf } from '../runs/window/due-attempts.ts';
import type { Place, Places } from './places.ts';

/** Clients choose the names of tasks. Beyond so many, what was found is forgotten. */
const mostQuestions = 10_000;

interface Question {
  readonly task: string;
  readonly queue: string | undefined;
  readonly defaultQueue: string | undefined;
  readonly answer: string;
}

/** A small run never makes a second attempt. */
export const firstAttempt = { attempt: 0, lost: 0 } as const;

const forEngine: NoRoute = { reason: 'Pending', message: 'a pool that starts ahead needs the forecast of the engine' };

/**
 * The routes that small runs may use: to queues of their own connection, unless a pool that starts ahead serves them. Any
 * other task has no route here, so its run is for the engine.
 */
export class SmallRoutes {
  readonly #connection: OpenConnection;
  readonly #reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>;
  readonly #listeningFor: (router: Router) => Router;
  readonly #routes = new Map<string | undefined, RoutesOfTurn>();
  readonly #asked = new Map<string, Question>();
  #table: { readonly routes: NamespaceRoutes; readonly ahead: ReadonlySet<string | undefined> } | undefined;
  #mayDiffer = false;
  #hasForgotten = false;

  constructor(
    connection: OpenConnection,
    reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>,
    listeningFor: (router: Router) => Router,
  ) {
    [this.#connection, this.#reflectors, this.#listeningFor] = [connection, reflectors, listeningFor];
  }

  readonly routesOf = (defaultQueue: string | undefined): RoutesOfTurn => {
    const known = this.#routes.get(defaultQueue) ?? new RoutesOfTurn(this.#routerOf(defaultQueue));
    this.#routes.set(defaultQueue, known);
    return known;
  };

  /** Whether each task of a plan has a route, and its workers store its result wherever its client looks. */
  reachAll(plan: Plan, defaultQueue: string | undefined): boolean {
    const routes = this.routesOf(defaultQueue);
    const found = plan.steps.filter((step) => step.kind === 'Task').map((step) => routes.find(step, firstAttempt));
    if (found.length === 0 || !found.every(isRoute)) return false;
    return found.every(({ hasOwnResults }) => hasOwnResults === found[0]?.hasOwnResults);
  }

  /** Where the tasks of a run that only waits belong today. Undefined if one has no route. */
  placesOf({ tasks, defaultQueue }: Waits, places: Pick<Places<never>, 'at'>): readonly Place[] | undefined {
    const routes = this.routesOf(defaultQueue);
    const found = tasks.map(([task, queue, priority, isDue]) => {
      const step = { task, ...defined({ queue: queue ?? undefined, priority: priority ?? undefined }) } as TaskStep;
      const route = routes.find(step, firstAttempt);
      if (!isRoute(route)) return undefined;
      return isDue ? places.at('Held', route.queue, priorityOf(step, route)) : places.at('Scheduled', route.queue);
    });
    return found.every((place) => place !== undefined) ? found : undefined;
  }

  #routerOf(defaultQueue: string | undefined): Router {
    return this.#listeningFor((task, queue) => {
      const found = this.#find({ task, queue, defaultQueue });
      const key = `${defaultQueue ?? ''}/${queue ?? ''}/${task}`;
      if (this.#asked.size >= mostQuestions) this.#forget();
      if (!this.#asked.has(key)) this.#asked.set(key, { task, queue, defaultQueue, answer: answerOf(found) });
      return found;
    });
  }

  /** Call it when the spec of a TaskQueue or a WorkerPool of the namespace has changed. */
  noteChange(): void {
    this.#routes.clear();
    this.#table = undefined;
    this.#mayDiffer = true;
  }

  /** Whether a task that waits may belong in another line by now. Each change is told once. */
  haveChanged(): boolean {
    if (!this.#mayDiffer) return false;
    const differs = (asked: Question): boolean => answerOf(this.#find(asked)) !== asked.answer;
    const hasChanged = this.#hasForgotten || [...this.#asked.values()].some(differs);
    if (hasChanged) this.#forget();
    [this.#mayDiffer, this.#hasForgotten] = [false, false];
    return hasChanged;
  }

  #forget(): void {
    for (const each of [this.#asked, this.#routes]) each.clear();
    this.#hasForgotten = true;
  }

  #find({ task, queue, defaultQueue }: Omit<Question, 'answer'>): Route | NoRoute {
    const [home, { taskQueues, workerPools }] = [this.#connection, this.#reflectors];
    const { namespace } = home.ref;
    const { routes, ahead } = (this.#table ??= {
      routes: new NamespaceRoutes(taskQueues.group(namespace), workerPools.group(namespace)),
      ahead: new Set(workerPools.group(aheadGroup(namespace)).flatMap(({ spec }) => spec.queues)),
    });
    const found = runRouter({ routes: () => routes, defaultQueue, home, connectionNamed: () => undefined })(
      task,
      queue,
    );
    return isRoute(found) && ahead.has(found.taskQueue) ? forEngine : found;
  }
}

function answerOf(found: Route | NoRoute): string {
  return isRoute(found) ? `${found.taskQueue ?? ''}/${found.queue}` : '';
}
