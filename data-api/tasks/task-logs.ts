// Serves the TaskLog resource of the data API (`kubectl get tasklogs`): the tail of each attempt's log, which workers
// store in Redis so that it outlives their pods. Callers also need the right to read pod logs.
import type { TaskSelection } from '#core/tasks/attempts/show/task-selection.ts';
import { rangeOfRun, rangesOfStep, type IdRange } from '#core/tasks/logs/id-ranges.ts';
import { logLimits } from '#core/tasks/logs/stored-log.ts';
import { toTaskLogObject, taskLogColumns, type TaskLog } from '#core/tasks/logs/task-log-object.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { taskLogSchema } from '#core/resources/queue-contents/task-log.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { readClusterObject } from '#io/kube/verbs.ts';
import { TaskLogStore } from '#io/logs/log-store.ts';
import type { QueueGateway } from '../contents/queue-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { parseTaskSelection, foundOrUnavailable } from './attempt-gateway.ts';
import { visitResultStores, type VisitOutcome } from './visit-result-stores.ts';

/** Maximum number of logs per response, which keeps it within a few megabytes. */
const maxLogs = 200;

const rangesBy: Readonly<Record<string, (value: string) => readonly IdRange[]>> = {
  taskId: (id) => [[id, id]],
  step: rangesOfStep,
  run: (run48) => [rangeOfRun(run48)],
};

/** Logs are selected by task id, step or run. */
export class TaskLogs implements ServedResource<TaskLog> {
  readonly kind = 'TaskLog';
  readonly plural = 'tasklogs';
  readonly singular = 'tasklog';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly showsPodLogs = true;
  readonly schema = toOpenApiSchema(taskLogSchema);
  readonly columns = taskLogColumns;
  readonly #client: KubeClient;
  readonly #gateway: Pick<QueueGateway, 'list' | 'visit'>;

  constructor(client: KubeClient, gateway: Pick<QueueGateway, 'list' | 'visit'>) {
    this.#client = client;
    this.#gateway = gateway;
  }

  async list(selection: Selection): Promise<Page<TaskLog>> {
    const ranges = rangesIn(parseTaskSelection(selection, Object.keys(rangesBy), Date.now()));
    const pageSize = Math.min(selection.limit ?? maxLogs, maxLogs);
    const { items, warnings, unreachable } = await this.#read(selection.namespace, ranges, pageSize + 1);
    if (items.length === 0 && ranges !== undefined && unreachable !== undefined)
      throw new ApiFailure('ServiceUnavailable', unreachable);
    if (items.length > pageSize) warnings.push(`only ${pageSize} of the stored logs are shown; select by taskId`);
    return { items: items.slice(0, pageSize), warnings };
  }

  async get({ namespace, name }: ObjectRef): Promise<TaskLog | undefined> {
    const ranges = [name, name.replace(/\.\d+\.\d+$/, '')].map((id) => [id, id] as const);
    const found = await this.#read(namespace, ranges, maxLogs);
    const log = found.items.find(({ metadata, taskId }) => metadata.name === name || taskId === name);
    return foundOrUnavailable(log, found);
  }

  /** Returns the logs, latest first. */
  async #read(
    namespace: string | undefined,
    ranges: readonly IdRange[] | undefined,
    pageSize: number,
  ): Promise<VisitOutcome & { readonly items: readonly TaskLog[] }> {
    let items: readonly TaskLog[] = [];
    const visited = await visitResultStores(this.#gateway, namespace, async (connection, home) => {
      const logs = await new TaskLogStore(connection.results, connection.settings.resultKeyPrefix, home).read(
        ranges,
        pageSize,
      );
      const sinceMs = Math.max(Date.now() - logLimits.ageMs, logs.length === 0 ? 0 : await this.#createdAtMs(home));
      const own = logs.filter(({ savedAtMs }) => savedAtMs >= sinceMs).map((log) => toTaskLogObject(log, home));
      items = [...items, ...own].sort((one, other) => other.startTime.localeCompare(one.startTime)).slice(0, pageSize);
      return undefined;
    });
    return { ...visited, items };
  }

  /**
   * Workers know only the name of their namespace. A later namespace with the same name must not see the logs of this
   * one.
   */
  async #createdAtMs(namespace: string): Promise<number> {
    const found = await readClusterObject(this.#client, resources.namespaces, namespace).catch((error: unknown) => {
      if (isKubeError(error, 'Forbidden')) return undefined;
      throw error;
    });
    return Date.parse(found?.metadata.creationTimestamp ?? '') || 0;
  }
}

/** Returns the requested ranges of task ids, or undefined if all logs are requested. */
function rangesIn(selection: TaskSelection): readonly IdRange[] | undefined {
  const [key, ...others] = selection.keys;
  if (key === undefined) return undefined;
  const rangesOf = rangesBy[key];
  const values = selection.valuesOf(key);
  if (rangesOf !== undefined && values !== undefined && values.length <= maxLogs && others.length === 0)
    return values.flatMap(rangesOf);
  throw new ApiFailure('BadRequest', `select logs by one of taskId=, step= and run=, with up to ${maxLogs} values`);
}
