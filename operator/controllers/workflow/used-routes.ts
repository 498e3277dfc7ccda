// Caches the route table of a namespace, and tracks which task and queue names its runs have looked up. A change of an
// unrelated TaskQueue or WorkerPool then wakes no Workflow and does not rebuild the table.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { isGlob, matchesGlob } from '#core/queues/routing/glob.ts';
import { fallbackQueueName } from '#core/queues/routing/route-table.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import { NamespaceRoutes, type Routes } from './workflow-router.ts';

/** Maximum number of tracked names, since users choose them. Beyond it, every change is assumed to affect runs. */
const maxTrackedNames = 10_000;

/** The routes of one namespace, and the names that have been looked up in them. */
export class UsedRoutes implements Routes {
  readonly #namespace: string;
  readonly #reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>;
  readonly #tasks = new Set<string>();
  readonly #taskQueues = new Set([fallbackQueueName]);
  readonly #wireNames = new Set<string>();
  #routes: NamespaceRoutes | undefined;
  /** True after a change that `#routes` does not include. The table is then correct only for the tracked names. */
  #isPartial = false;

  constructor(namespace: string, reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>) {
    this.#namespace = namespace;
    this.#reflectors = reflectors;
  }

  find(request: Parameters<Routes['find']>[0]): ReturnType<Routes['find']> {
    const before = this.#size;
    this.#track(this.#tasks, request.task);
    this.#track(this.#taskQueues, request.queue ?? request.defaultQueue);
    if (this.#routes === undefined || (this.#isPartial && (this.#size > before || before >= maxTrackedNames))) {
      const { taskQueues, workerPools } = this.#reflectors;
      this.#routes = new NamespaceRoutes(taskQueues.group(this.#namespace), workerPools.group(this.#namespace));
      this.#isPartial = false;
    }
    const found = this.#routes.find(request);
    if (!('queue' in found)) return found;
    const isNew = !this.#taskQueues.has(found.queue.name);
    this.#track(this.#taskQueues, found.queue.name);
    this.#track(this.#wireNames, found.queue.queueName);
    if (!isNew || !this.#isPartial) return found;
    // The table may lack a change of this queue's pools.
    this.#routes = undefined;
    return this.find(request);
  }

  /** Takes the old and the new version of a changed TaskQueue. Returns whether the change affects any run. */
  onQueueChange(versions: readonly TaskQueue[]): boolean {
    const isRouted = (route: string): boolean =>
      isGlob(route) ? [...this.#tasks].some((task) => matchesGlob(route, task)) : this.#tasks.has(route);
    return this.#changed(
      versions.some((queue) => this.#isUsed(queue.metadata.name, queue) || (queue.spec.routes ?? []).some(isRouted)),
    );
  }

  /** Like `onQueueChange`, for a WorkerPool. */
  onPoolChange(versions: readonly WorkerPool[]): boolean {
    const isUsed = (name: string): boolean =>
      this.#isUsed(name, this.#reflectors.taskQueues.get(`${this.#namespace}/${name}`));
    return this.#changed(versions.some(({ spec }) => spec.queues.some(isUsed)));
  }

  get #size(): number {
    return this.#tasks.size + this.#taskQueues.size + this.#wireNames.size;
  }

  #track(names: Set<string>, name: string | undefined): void {
    if (name !== undefined && this.#size < maxTrackedNames) names.add(name);
  }

  #isUsed(name: string, queue: TaskQueue | undefined): boolean {
    return this.#taskQueues.has(name) || (queue !== undefined && this.#wireNames.has(wireNameOf(queue)));
  }

  #changed(isUsed: boolean): boolean {
    const affectsRuns = isUsed || this.#size >= maxTrackedNames;
    if (affectsRuns) this.#routes = undefined;
    this.#isPartial = true;
    return affectsRuns;
  }
}
