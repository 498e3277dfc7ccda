// Serves the QueuedTask resource of the data API (`kubectl get queuedtasks`): the tasks that workers will take next, or
// those with a given name or id wherever they wait. Deleting one drops it from its queue.
import { queuedTaskColumns, showQueuedTask, type QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { queuedTaskSchema } from '#core/resources/queue-contents/queued-task.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { SearchStep } from '#io/brokers/waiting-search.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { listObjects } from '#io/kube/list.ts';
import { resources } from '#io/kube/resource.ts';
import { revokeDropped } from '#operator/maintenance/queues/revoke-dropped.ts';
import { queuesWithOwnResults } from '#operator/observed/app-result-backend.ts';
import type { ContentsOptions } from '../contents/dead-letters.ts';
import { resolveEntryName, type ResolvedEntry } from '../contents/find-entry.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import { argumentsInDetail } from '../contents/shown-arguments.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { pageOfWaiting, type EndDrop } from './page-of-waiting.ts';
import { notDroppedText } from './search-gaps.ts';

/** Lists, gets and drops waiting tasks. */
export class QueuedTasks implements ServedResource<QueuedTask> {
  readonly kind = 'QueuedTask';
  readonly plural = 'queuedtasks';
  readonly singular = 'queuedtask';
  readonly shortNames = ['qt'];
  readonly verbs = ['get', 'list', 'delete', 'deletecollection'] as const;
  readonly schema = toOpenApiSchema(queuedTaskSchema);
  readonly columns = queuedTaskColumns;
  readonly #client: KubeClient;
  readonly #options: ContentsOptions;

  constructor(client: KubeClient, options: ContentsOptions) {
    this.#client = client;
    this.#options = options;
  }

  async list(selection: Selection): Promise<Page<QueuedTask>> {
    return this.#withWorkflowNames(await pageOfWaiting(this.#options.gateway, selection));
  }

  async removeSelected(selection: Selection): Promise<Page<QueuedTask>> {
    return this.#withWorkflowNames(
      await pageOfWaiting(this.#options.gateway, selection, await this.#dropCompleterFor(selection.namespace)),
    );
  }

  async get(ref: ObjectRef): Promise<QueuedTask | undefined> {
    const resolved = await resolveEntryName(this.#options, ref);
    const [found] = (resolved && (await stepTo(resolved, false)))?.found ?? [];
    if (resolved === undefined || found === undefined) return undefined;
    const [task] = await this.#options.workflows.withWorkflowNames([
      showQueuedTask(found, resolved.taskQueue, argumentsInDetail, Date.now()),
    ]);
    return task;
  }

  async remove(ref: ObjectRef): Promise<boolean> {
    const resolved = await resolveEntryName(this.#options, ref);
    if (resolved === undefined) return false;
    const end = await this.#dropCompleterFor(ref.namespace);
    const step = await stepTo(resolved, true);
    if (step === undefined) return false;
    if (step.drop === undefined) throw new ApiFailure('Invalid', notDroppedText(1));
    await end(step.drop, resolved.queue, resolved.taskQueue);
    this.#options.gone.add(ref);
    return true;
  }

  async #withWorkflowNames(page: Page<QueuedTask>): Promise<Page<QueuedTask>> {
    return { ...page, items: await this.#options.workflows.withWorkflowNames(page.items) };
  }

  /**
   * Returns the function that completes a drop. The pools are read first, so that nothing leaves a queue if they cannot
   * be read.
   */
  async #dropCompleterFor(namespace: string | undefined): Promise<EndDrop> {
    if (namespace === undefined)
      throw new ApiFailure('BadRequest', 'tasks can only be dropped in one namespace at a time; specify the namespace');
    // Kubernetes also sends this request while it deletes a namespace, and then nothing is shown or dropped.
    if (!(await this.#options.gateway.mayShow(namespace))) return () => Promise.resolve();
    const scope = { resource: resources.workerPools, namespace };
    const pools = await listObjects<WorkerPool>(this.#client, scope);
    const withOwnResults = queuesWithOwnResults(pools.objects);
    return (drop, { connection }, taskQueue) => revokeDropped(drop, { connection, taskQueue, withOwnResults });
  }
}

/** Advances a search until it reaches the message with this mark. */
async function stepTo({ queue, mark }: ResolvedEntry, drops: boolean): Promise<SearchStep | undefined> {
  const search = queue.contents.waiting.search({ matches: (each) => each.mark === mark, withMarks: true, drops });
  for (;;) {
    const step = await search.next(1);
    if (step === undefined || step.found.length + step.stayed > 0) return step;
  }
}
