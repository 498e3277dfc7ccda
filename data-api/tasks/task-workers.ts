// Serves the TaskWorker resource of the data API (`kubectl get taskworkers`): each worker pod, with the tasks that it
// is running now according to the starts and ends that it reported.
import { showWorker, taskWorkerColumns, type TaskWorker } from '#core/tasks/attempts/show/show-worker.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { taskWorkerSchema } from '#core/resources/queue-contents/task-worker.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import { parseTaskSelection, foundOrUnavailable, metadataFieldsOf, type AttemptGateway } from './attempt-gateway.ts';
import type { VisitOutcome } from './visit-result-stores.ts';

/** Workers can be selected by pool. */
export class TaskWorkers implements ServedResource<TaskWorker> {
  readonly kind = 'TaskWorker';
  readonly plural = 'taskworkers';
  readonly singular = 'taskworker';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(taskWorkerSchema);
  readonly columns = taskWorkerColumns;
  readonly #records: AttemptGateway;

  constructor(records: AttemptGateway) {
    this.#records = records;
  }

  async list(selection: Selection): Promise<Page<TaskWorker>> {
    const filter = parseTaskSelection(selection, ['pool'], Date.now());
    const { items, warnings } = await this.#all(selection.namespace);
    return {
      items: items.filter(({ metadata, pool = '' }) => filter.isWanted({ ...metadataFieldsOf(metadata), pool })),
      warnings,
    };
  }

  async get({ namespace, name }: ObjectRef): Promise<TaskWorker | undefined> {
    const all = await this.#all(namespace);
    return foundOrUnavailable(
      all.items.find(({ metadata }) => metadata.name === name),
      all,
    );
  }

  async #all(namespace: string | undefined): Promise<VisitOutcome & { readonly items: readonly TaskWorker[] }> {
    const items = [] as TaskWorker[];
    const nowMs = Date.now();
    const visited = await this.#records.visit({ namespace, sinceMs: nowMs }, async (location) => {
      for (const worker of (await location.kept.read('workers')).values())
        items.push(showWorker(worker, location.namespace, nowMs));
      return undefined;
    });
    return { ...visited, items: items.sort((one, other) => (one.metadata.uid < other.metadata.uid ? -1 : 1)) };
  }
}
