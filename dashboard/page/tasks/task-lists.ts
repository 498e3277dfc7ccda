// Loads the data API's lists of task attempts, failure groups, statistics, workers and pool costs, across the selected
// namespaces. A namespace that cannot be read becomes a warning instead of failing the list.
import { useMemo } from 'react';
import { parseWarningHeader } from '#core/base/http-warnings.ts';
import type { PoolCostFields } from '#core/resources/queue-contents/pool-cost.ts';
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import type { TaskFailureFields } from '#core/resources/queue-contents/task-failure.ts';
import type { TaskSummaryFields } from '#core/resources/queue-contents/task-summary.ts';
import type { TaskWorkerFields } from '#core/resources/queue-contents/task-worker.ts';
import { useObservable } from '../connection/observable.ts';
import { mapSettled } from '../connection/fan-out.ts';
import { lists } from '../connection/live-lists.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { asProblem, Problem } from '../connection/problem.ts';
import { dataPath, request } from '../connection/request.ts';
import { useRemote, type Remote } from '../connection/use-remote.ts';

type Named<Fields> = Fields & { readonly metadata: { readonly name: string; readonly namespace: string } };

export type PoolCost = Named<PoolCostFields>;
export type TaskAttempt = Named<TaskAttemptFields>;
export type TaskFailure = Named<TaskFailureFields>;
export type TaskSummary = Named<TaskSummaryFields>;
export type TaskWorker = Named<TaskWorkerFields>;

interface Items {
  readonly poolcosts: PoolCost;
  readonly taskattempts: TaskAttempt;
  readonly taskfailures: TaskFailure;
  readonly tasksummaries: TaskSummary;
  readonly taskworkers: TaskWorker;
}

export interface TaskList<Item> {
  readonly items: readonly Item[];
  /** Messages that say what is missing from the list. */
  readonly warnings: readonly string[];
  /** The namespaces that have more items than were read. */
  readonly cutShort: readonly string[];
}

interface ListOptions {
  readonly selector?: string;
  readonly everyMs?: number | undefined;
  /** Defaults to the selected namespaces. */
  readonly namespace?: string;
}

/** Loads one of these lists, and polls it if `everyMs` is set. */
export function useTaskList<Resource extends keyof Items>(
  resource: Resource,
  { selector = '', everyMs, namespace }: ListOptions,
): Remote<TaskList<Items[Resource]>> {
  const selected = useNamespacesWithQueues();
  const namespaces = namespace === undefined ? selected : [namespace];
  const query = new URLSearchParams(selector === '' ? {} : { fieldSelector: selector }).toString();
  return useRemote(
    namespaces === undefined ? undefined : `${resource} ${query} ${namespaces.join(' ')}`,
    (signal) => readAll<Items[Resource]>(namespaces ?? [], (each) => `${dataPath(resource, each)}?${query}`, signal),
    { everyMs },
  );
}

/**
 * The selected namespaces that have a TaskQueue. The others have no tasks, and an administrator sees many of them.
 * Undefined until the queues have loaded.
 */
export function useNamespacesWithQueues(): readonly string[] | undefined {
  const namespaces = useNamespaces();
  const { queues } = useObservable(lists);
  return useMemo(() => {
    const used = new Set(queues?.map(({ namespace }) => namespace));
    return queues && namespaces.filter((namespace) => used.has(namespace));
  }, [namespaces, queues]);
}

/** Rejects only if no namespace can be read. Otherwise adds a warning for each one that failed. */
async function readAll<Item>(
  namespaces: readonly string[],
  pathOf: (namespace: string) => string,
  signal: AbortSignal,
): Promise<TaskList<Item>> {
  const results = await mapSettled(namespaces, async (namespace): Promise<TaskList<Item>> => {
    const response = await request(pathOf(namespace), { signal });
    const { items, metadata } = (await response.json()) as { items: readonly Item[]; metadata?: { continue?: string } };
    const warnings = parseWarningHeader(response.headers.get('warning') ?? '');
    return { items, warnings, cutShort: (metadata?.continue ?? '') === '' ? [] : [namespace] };
  });
  const [first] = results;
  if (first?.status === 'rejected' && results.every(({ status }) => status === 'rejected'))
    throw explainListError(first.reason);
  const perNamespace = results.map((result, index) => {
    const list = result.status === 'fulfilled' ? result.value : emptyListWithWarning<Item>(result.reason);
    const where = namespaces.length > 1 ? `${namespaces[index] ?? ''}: ` : '';
    return { ...list, warnings: list.warnings.map((warning) => where + warning) };
  });
  return {
    items: perNamespace.flatMap(({ items }) => items),
    warnings: [...new Set(perNamespace.flatMap(({ warnings }) => warnings))],
    cutShort: perNamespace.flatMap(({ cutShort }) => cutShort),
  };
}

/** Explains a 404: a request for a list gets one only if the data API is not served at all. */
function explainListError(error: unknown): Problem {
  const problem = asProblem(error);
  return problem.kind === 'Missing'
    ? new Problem('Missing', 'This list needs the Arpeggio data API, which is not installed in this cluster.')
    : problem;
}

function emptyListWithWarning<Item>(error: unknown): TaskList<Item> {
  const { kind, message } = asProblem(error);
  return {
    items: [],
    warnings: [kind === 'Denied' ? 'Your account has no permission to read this list in that namespace.' : message],
    cutShort: [],
  };
}
