// Completes the WorkflowTasks of the data API with what a run's stored state does not contain: each task's queue,
// worker, error, failed items and result. It reads more for a single task than for a page.
import { decodeResultMeta, type StoredResult } from '#core/celery/results/result-meta.ts';
import { showWorkflowTask, type WorkflowTask } from '#core/queues/contents/show-workflow-task.ts';
import type { MapItemView } from '#core/resources/queue-contents/workflow-task.ts';
import { buildRouteTable, resolveQueue, type RouteTable } from '#core/queues/routing/route-table.ts';
import { workerOf } from '#core/runs/workflow/decide/observe-result.ts';
import { hasEnded, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { taskStatusFieldsOf, type TaskSlot } from '#core/runs/workflow/status/step-rows.ts';
import { readStoredResults } from '#io/results/redis/browse-results.ts';
import { readTexts } from '#io/runs/redis/read-slots.ts';
import { routedQueueOf } from '#operator/observed/task-queues.ts';
import { MapItemReader } from './map-items.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { OpenRun } from './run-gateway.ts';

/** How much of a task is shown. */
interface DetailLevel {
  readonly maxCharacters: number;
  /** Maximum number of bytes that are read of its stored result. */
  readonly maxBytes: number;
  /** Whether result and traceback are shown. */
  readonly isAlone: boolean;
}

const listLevel: DetailLevel = { maxCharacters: 256, maxBytes: 2 * 1024, isAlone: false };
const singleLevel: DetailLevel = { maxCharacters: 64 * 1024, maxBytes: 1024 * 1024, isAlone: true };

export type WithStarts = (open: OpenRun, tasks: readonly WorkflowTask[]) => Promise<readonly WorkflowTask[]>;

/** Loads the details of tasks, and builds their objects. */
export class TaskDetailsLoader {
  readonly #gateway: Pick<QueueGateway, 'list'>;
  readonly #withStarts: WithStarts | undefined;
  readonly #routes = new Map<string, Promise<RouteTable>>();

  /** One instance serves one request, because the routes of queues may have changed by the next. */
  constructor({
    gateway,
    withStarts,
  }: {
    readonly gateway: Pick<QueueGateway, 'list'>;
    readonly withStarts?: WithStarts;
  }) {
    this.#withStarts = withStarts;
    this.#gateway = gateway;
  }

  /** Shows a page of tasks. The result store is read only for running tasks, to find their worker. */
  showAll(open: OpenRun, tasks: readonly TaskSlot[]): Promise<readonly WorkflowTask[]> {
    return this.#show(open, tasks, listLevel);
  }

  async showOne(open: OpenRun, task: TaskSlot): Promise<WorkflowTask | undefined> {
    const [shown] = await this.#show(open, [task], singleLevel);
    return shown;
  }

  async #show(open: OpenRun, tasks: readonly TaskSlot[], level: DetailLevel): Promise<readonly WorkflowTask[]> {
    const { run, location } = open;
    const { slots, maps } = run.view.state;
    const ended = tasks.map(({ at }) => at).filter((at) => mayHaveFailed(slots, at));
    const failures = location === undefined ? undefined : await readTexts(location, maps, ended);
    const stored = await readStored(open, tasks, level);
    const items = await itemsOfFailed(open, tasks, level);
    const routes = await this.#routesIn(run.namespace);
    const shown = tasks.map((task) =>
      showWorkflowTask(run, task, {
        times: run.times,
        failure: failures?.get(task.at),
        items: items.get(task.at),
        stored: stored.get(task.at),
        queueOf: ({ task: name, queue, retry }, attempt) => {
          const named = (attempt > 0 ? retry?.escalateTo : undefined) ?? queue;
          const { defaultQueue } = run;
          const routing = { task: name, ...(named && { queue: named }), ...(defaultQueue && { defaultQueue }) };
          const found = resolveQueue(routes, routing);
          return found.ok ? found.value.name : undefined;
        },
        ...level,
      }),
    );
    return this.#withStarts?.(open, shown) ?? shown;
  }

  #routesIn(namespace: string): Promise<RouteTable> {
    return this.#routes.getOrInsertComputed(namespace, () =>
      this.#gateway.list(namespace).then((queues) => buildRouteTable(queues.map(routedQueueOf))),
    );
  }
}

function mayHaveFailed(slots: Uint8Array, at: number): boolean {
  const state = slotStateAt(slots, at);
  return hasEnded(state) && state !== 'Succeeded' && state !== 'PassedOver';
}

/** Returns the items of the tasks that failed within maps, by state slot. */
async function itemsOfFailed(
  { run: { view }, location }: OpenRun,
  tasks: readonly TaskSlot[],
  { maxCharacters }: DetailLevel,
): Promise<ReadonlyMap<number, readonly MapItemView[]>> {
  const found = new Map<number, readonly MapItemView[]>();
  if (location === undefined) return found;
  const items = new MapItemReader(view, (slots) => readTexts(location, view.state.maps, slots));
  for (const task of tasks) {
    const state = view.evaluation.states[task.at];
    if (task.step.map !== -1 && (state === 'Failed' || state === 'Continued'))
      found.set(task.at, await items.of(task, maxCharacters));
  }
  return found;
}

/** Returns the stored results of tasks, by state slot. */
async function readStored(
  { run, location }: OpenRun,
  tasks: readonly TaskSlot[],
  { isAlone, maxBytes }: DetailLevel,
): Promise<ReadonlyMap<number, StoredResult>> {
  const slots = new Map(
    tasks.flatMap((task) => {
      const { taskId, state } = taskStatusFieldsOf(run.identity, run.view, task);
      return taskId !== undefined && (isAlone || state === 'Running') ? [[taskId, task.at] as const] : [];
    }),
  );
  const stored = new Map<number, StoredResult>();
  if (location === undefined || slots.size === 0) return stored;
  for (const { id, text, isWhole } of await readStoredResults(location, [...slots.keys()], maxBytes)) {
    const decoded = isWhole ? decodeResultMeta(text) : undefined;
    if (decoded?.ok === true) stored.set(slots.get(id) ?? -1, { ...decoded.value, worker: workerOf(decoded.value) });
  }
  return stored;
}
