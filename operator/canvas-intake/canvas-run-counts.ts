// Counts the live runs of each canvas queue (a TaskQueue to which Celery clients send whole canvases), with or without
// a Workflow object, so that intake can apply the queue's limits. The cost of counting one run does not grow with the
// number of others.
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { CachedWorkflow, TrimmedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { Reflector } from '#io/kube/reflector.ts';
import { isRunning } from '../canvas-runs/workflow-limits.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { isLive } from '../controllers/workflow/workflow-settings.ts';
import { emptyRunCounts, type RunCounts, type QueueRunCounts } from './canvas-queue-capacity.ts';
import { largeBytesOf, sentCanvasOf } from './canvas-workflow.ts';
import { pruneFinishedWorkflows } from './prune-finished-workflows.ts';

/** The run counts of all canvas queues. */
export class CanvasRunCounts {
  readonly workflows: KnownWorkflows;
  readonly #deps: ControllerDeps;
  /** Cached counts of Workflow objects, by the key of the TaskQueue. They are recounted after one of them changes. */
  readonly #workflowCounts = new Map<string, Promise<RunCounts>>();
  readonly #canvasRunCounts = new Map<string, RunCounts>();
  readonly #deleting = new Map<string, 'Once' | 'Again'>();

  constructor(deps: ControllerDeps) {
    this.#deps = deps;
    this.workflows = new KnownWorkflows(deps.reflectors.workflows);
  }

  /** Returns the queue's counts. A recount also starts deleting the finished Workflows beyond `maxFinished`. */
  async of(queue: TaskQueue): Promise<QueueRunCounts> {
    const key = keyOf(queue);
    const counting = this.#workflowCounts.getOrInsertComputed(key, () => this.#countWorkflows(queue));
    const objects = await counting.catch((error: unknown) => {
      this.recount(key);
      throw error;
    });
    const objectless = { ...(this.#canvasRunCounts.get(key) ?? emptyRunCounts()) };
    return { objects, objectless, owesRecords: this.#deps.canvasRuns.hasPromisedRecords(queue) };
  }

  /** Invalidates the cached count. Call it when a TaskQueue or one of its Workflow objects has changed. */
  recount(key: string): void {
    this.#workflowCounts.delete(key);
  }

  /** Updates the counts for a change of a CanvasRun. */
  onCanvasRunChange({ object, previous }: Change<StoredCanvasRun>): void {
    if (previous !== undefined) this.#count(previous, -1);
    if (object !== undefined) this.#count(object, 1);
  }

  #count(run: StoredCanvasRun, sign: number): void {
    const key = queueKeyOf(run) ?? '';
    const load = this.#canvasRunCounts.get(key) ?? emptyRunCounts();
    load.running += isRunning(run) ? sign : 0;
    load.live += sign;
    load.unadmitted += waitsForMemory(run) ? sign : 0;
    const promotionState = isLive(run) ? promotionStateOf(run) : undefined;
    if (promotionState !== undefined) load[promotionState] += sign;
    load.bytes += largeBytesOf(run) > 0 ? 0 : sign * (run.objectless.bytes ?? 0);
    load.largeBytes += sign * largeBytesOf(run);
    if (load.live === 0) this.#canvasRunCounts.delete(key);
    else this.#canvasRunCounts.set(key, load);
  }

  async #countWorkflows(queue: TaskQueue): Promise<RunCounts> {
    const key = keyOf(queue);
    const belongsToQueue = (workflow: CachedWorkflow): boolean => queueKeyOf(workflow) === key;
    void this.#pruneFinished(queue, belongsToQueue);
    const live = (await this.workflows.in(queue.metadata.namespace)).filter(belongsToQueue).filter(isLive);
    const largeBytes = live.reduce((sum, each) => sum + largeBytesOf(each), 0);
    const running = live.filter(isRunning).length;
    const unadmitted = live.filter(waitsForMemory).length;
    return { ...emptyRunCounts(), running, live: live.length, unadmitted, largeBytes };
  }

  /**
   * Runs in the background, so that canvases do not wait for it. Each deletion triggers a recount, which calls it
   * again.
   */
  async #pruneFinished(queue: TaskQueue, belongsToQueue: (workflow: CachedWorkflow) => boolean): Promise<void> {
    const key = keyOf(queue);
    const { reflectors, log, term } = this.#deps;
    const isBusy = this.#deleting.has(key);
    this.#deleting.set(key, 'Again');
    while (!isBusy && this.#deleting.get(key) === 'Again' && !term.aborted) {
      this.#deleting.set(key, 'Once');
      await pruneFinishedWorkflows(
        queue,
        reflectors.workflows.group(queue.metadata.namespace).filter(belongsToQueue),
        this.#deps,
      ).catch(
        (error: unknown) =>
          term.aborted || log.warn({ taskQueue: key, err: error }, 'could not delete ended Workflows'),
      );
    }
    if (!isBusy) this.#deleting.delete(key);
  }
}

/** The key of the TaskQueue through which the canvas of a Workflow was sent. */
export function queueKeyOf(workflow: CachedWorkflow | undefined): string | undefined {
  const canvas = workflow && sentCanvasOf(workflow);
  return canvas && `${workflow.metadata.namespace}/${canvas.queue}`;
}

function promotionStateOf({ objectless }: StoredCanvasRun): 'wanted' | 'owed' | undefined {
  if (objectless.isWanted === true) return 'wanted';
  return objectless.isOwed === true ? 'owed' : undefined;
}

export function waitsForMemory({ status }: CachedWorkflow): boolean {
  return status?.state === 'OperatorFull';
}

/**
 * The watch cache of Workflows, plus those that were just created and that the watch has not reported yet. They count
 * toward the limits of a canvas queue too.
 */
class KnownWorkflows {
  readonly #workflows: Reflector<Workflow, TrimmedWorkflow>;
  readonly #listed = new Map<string, Promise<void>>();

  constructor(workflows: Reflector<Workflow, TrimmedWorkflow>) {
    this.#workflows = workflows;
  }

  /**
   * The first call for a namespace lists from the API server, because the previous leader may have just created some.
   */
  async in(namespace: string): Promise<readonly CachedWorkflow[]> {
    const listed = this.#listed.getOrInsertComputed(namespace, () => this.#listFromApiServer(namespace));
    await listed.catch((error: unknown) => {
      this.invalidate([namespace]);
      throw error;
    });
    const expected = this.#workflows.expected.list().filter(({ metadata }) => metadata.namespace === namespace);
    return [...this.#workflows.group(namespace), ...expected];
  }

  /** Forces a new list. Call it when another operator may have been the leader in these namespaces. */
  invalidate(namespaces: Iterable<string>): void {
    for (const namespace of namespaces) this.#listed.delete(namespace);
  }

  async #listFromApiServer(namespace: string): Promise<void> {
    for (const workflow of await this.#workflows.listUncached([namespace])) this.#workflows.expected.add(workflow);
  }
}
