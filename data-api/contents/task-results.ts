// Serves the TaskResult resource of the data API (`kubectl get taskresults`): the entries of Celery's result backend in
// the Redis servers of a namespace, by task id.
import { chunksOf } from '#core/base/chunks.ts';
import { msOf } from '#core/base/iso-date.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { isSelected } from '#core/queues/contents/selector.ts';
import {
  showTaskResult,
  taskResultColumns,
  type RawResult,
  type TaskResult,
} from '#core/queues/contents/show-task-result.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { taskResultSchema } from '#core/resources/queue-contents/task-result.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { scanResultIds, readStoredResults, type ResultStoreLocation } from '#io/results/redis/browse-results.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { ContentsOptions } from './dead-letters.ts';
import type { OpenQueue } from './queue-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';

/**
 * The maximum number of results in a list, the bytes that are read of each, and the bytes that are read of a single
 * result.
 */
const MAX_RESULTS = 500;
const LIST_BYTES = 8 * 1024;
const BYTES = 1024 * 1024;
const LIST_CHARACTERS = 256;
const CHARACTERS = 64 * 1024;
/** How many results of `BYTES` one request has in memory at a time. */
const READ_BATCH_SIZE = 20;

interface ResultLocation extends ResultStoreLocation {
  readonly namespace: string;
  /** The name of the connection Secret. */
  readonly connection: string;
}

/** Lists and gets stored results. */
export class TaskResults implements ServedResource<TaskResult> {
  readonly kind = 'TaskResult';
  readonly plural = 'taskresults';
  readonly singular = 'taskresult';
  readonly shortNames = ['tr'];
  readonly verbs = ['get', 'list'] as const;
  /** Control characters are preserved, because clients raise the stored error again. */
  readonly isForPrograms = true;
  readonly schema = toOpenApiSchema(taskResultSchema);
  readonly columns = taskResultColumns;
  readonly #options: ContentsOptions;

  constructor(options: ContentsOptions) {
    this.#options = options;
  }

  async list({ namespace, labels, fields }: Selection): Promise<Page<TaskResult>> {
    const warnings: string[] = [];
    const items: TaskResult[] = [];
    for (const location of await this.#locations(namespace, warnings)) {
      const ids = await scanResultIds(location, MAX_RESULTS).catch((error: unknown) => {
        warnings.push(whyNotListed(location, error));
        return [];
      });
      if (ids.length === MAX_RESULTS)
        warnings.push(
          `connection ${location.connection} has more results than can be listed; get a result by its task id`,
        );
      items.push(...(await this.#show(await readStoredResults(location, ids, LIST_BYTES), location, LIST_CHARACTERS)));
    }
    const isWanted = ({ metadata, state, workflow = '' }: TaskResult): boolean =>
      isSelected(metadata.labels, labels) && isSelected({ 'metadata.name': metadata.name, state, workflow }, fields);
    return { items: items.filter(isWanted).sort(latestFirst), warnings };
  }

  async get({ namespace, name }: ObjectRef): Promise<TaskResult | undefined> {
    return (await this.getAll(namespace, [name]))[0];
  }

  /** Fails if a result that was not found may be in a Redis that cannot be reached. */
  async getAll(namespace: string, names: readonly string[]): Promise<readonly TaskResult[]> {
    const warnings: string[] = [];
    const missing = new Set(names);
    const found: TaskResult[] = [];
    for (const location of await this.#locations(namespace, warnings)) {
      for (const ids of chunksOf([...missing], READ_BATCH_SIZE)) {
        const shown = await this.#show(await readStoredResults(location, ids, BYTES), location, CHARACTERS);
        // A shortened text would retain the whole result.
        found.push(...structuredClone(shown));
      }
      for (const { metadata } of found) missing.delete(metadata.name);
      if (missing.size === 0) return found;
    }
    const [unreachable] = warnings;
    if (unreachable !== undefined) throw new ApiFailure('ServiceUnavailable', unreachable);
    return found;
  }

  /** Returns the result stores of a namespace's TaskQueues, each once. */
  async #locations(namespace: string | undefined, warnings: string[]): Promise<readonly ResultLocation[]> {
    const locations = new Map<string, ResultLocation>();
    const { gateway } = this.#options;
    await gateway.visit(await gateway.list(namespace), warnings, (queue) => {
      const location = locationOf(queue);
      locations.set(`${location.namespace}/${location.connection}`, location);
      return Promise.resolve(false);
    });
    return [...locations.values()];
  }

  async #show(all: readonly RawResult[], { namespace }: ResultLocation, maxCharacters: number): Promise<TaskResult[]> {
    const run48s = all.map(({ id }) => decodeTaskId(id)?.run48);
    const names = await this.#options.workflows.namesOfRuns(
      namespace,
      run48s.filter((each) => each !== undefined),
    );
    return all.map((raw, at) =>
      showTaskResult(raw, { namespace, workflow: names.get(run48s[at] ?? ''), maxCharacters }),
    );
  }
}

function locationOf({ namespace, connection }: OpenQueue): ResultLocation {
  const { settings, ref, results } = connection;
  return { namespace, connection: ref.name, client: results, prefix: settings.resultKeyPrefix };
}

function whyNotListed({ connection }: ResultLocation, error: unknown): string {
  if (!(error instanceof BrokerUnavailable)) throw error;
  const why = error.isForbidden ? 'its Redis user is not allowed to list keys (SCAN)' : error.message;
  return `the results of connection ${connection} cannot be listed: ${why}; get a result by its task id`;
}

function latestFirst(one: TaskResult, other: TaskResult): number {
  // Celery writes the time in the app's zone, so the texts do not sort.
  const doneAtMs = ({ doneTime = '' }: TaskResult): number => msOf(doneTime) || 0;
  return doneAtMs(other) - doneAtMs(one);
}
