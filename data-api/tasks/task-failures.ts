// Serves the TaskFailure resource of the data API (`kubectl get taskfailures`): failed task attempts, grouped by task
// name and error, with the most recently seen group first.
import { showFailure, taskFailureColumns, type TaskFailure } from '#core/tasks/attempts/show/show-failure.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { taskFailureSchema } from '#core/resources/queue-contents/task-failure.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import { parseTaskSelection, foundOrUnavailable, metadataFieldsOf, type AttemptGateway } from './attempt-gateway.ts';
import type { VisitOutcome } from './visit-result-stores.ts';

interface FailureQuery {
  readonly namespace: string | undefined;
  readonly sinceMs: number | undefined;
  readonly nowMs: number;
  readonly withTraceback: boolean;
}

/** Only a single TaskFailure includes its traceback. */
export class TaskFailures implements ServedResource<TaskFailure> {
  readonly kind = 'TaskFailure';
  readonly plural = 'taskfailures';
  readonly singular = 'taskfailure';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(taskFailureSchema);
  readonly columns = taskFailureColumns;
  readonly #records: AttemptGateway;

  constructor(records: AttemptGateway) {
    this.#records = records;
  }

  async list(selection: Selection): Promise<Page<TaskFailure>> {
    const nowMs = Date.now();
    const { sinceMs, isWanted } = parseTaskSelection(selection, ['task', 'errorType', 'text', 'since'], nowMs);
    const { items, warnings } = await this.#all({
      namespace: selection.namespace,
      sinceMs,
      nowMs,
      withTraceback: false,
    });
    const wanted = items.filter(({ metadata, task, errorType, error, examples }) =>
      isWanted(
        { ...metadataFieldsOf(metadata), task, errorType },
        [task, error, ...examples.map((each) => each.error)].join('\n'),
      ),
    );
    return { items: wanted.sort((one, other) => other.lastSeenTime.localeCompare(one.lastSeenTime)), warnings };
  }

  async get({ namespace, name }: ObjectRef): Promise<TaskFailure | undefined> {
    const all = await this.#all({ namespace, sinceMs: undefined, nowMs: Date.now(), withTraceback: true });
    return foundOrUnavailable(
      all.items.find(({ metadata }) => metadata.name === name),
      all,
    );
  }

  async #all(query: FailureQuery): Promise<VisitOutcome & { readonly items: readonly TaskFailure[] }> {
    const items: TaskFailure[] = [];
    const visited = await this.#records.visit(query, async ({ kept, namespace, connection }) => {
      for (const group of [...(await kept.read('failures')).values()].flat())
        if (group.lastAtMs >= (query.sinceMs ?? 0)) items.push(showFailure(group, { ...query, namespace, connection }));
      return undefined;
    });
    return { ...visited, items };
  }
}
