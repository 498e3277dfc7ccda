// Loads CanvasRuns (runs without a Workflow object) from the data API, so that the dashboard can list and show them
// together with Workflows.
import { useMemo } from 'react';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { readResultOf } from '#core/base/read-result.ts';
import type { WorkflowRow } from '../../messages.ts';
import { workflowRow } from '../../server/rows/workflow-row.ts';
import { useObservable } from '../connection/observable.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { lists, useLiveList, useUnlistedNamespaces } from '../connection/live-lists.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { asProblem } from '../connection/problem.ts';
import { arpeggioPath, dataPath, readLosslessJson, readList, type ItemPage } from '../connection/request.ts';
import { missingFrom, remoteOf, useRead, type Remote } from '../connection/use-remote.ts';
import { useDebounced } from '../connection/use-debounced.ts';
import { canvasRunSelectors, namespacesWithCanvasRuns, withCanvasRuns } from '../rows/canvas-run-rows.ts';

/**
 * Maximum number of live runs, of failed runs and of succeeded runs that are read from each namespace. A search finds
 * the others.
 */
export const MAX_CANVAS_RUNS = 200;
const REFRESH_MS = 3_000;

export interface RunRows {
  readonly rows: readonly WorkflowRow[];
  readonly hasMore: boolean;
  /** True until the CanvasRuns have arrived. The Workflows can be shown meanwhile, but prove no count. */
  readonly isLoading: boolean;
}

/**
 * The rows of all Workflows and of the newest CanvasRuns. CanvasRuns change too often to be streamed, so the page polls
 * them every few seconds with the user's own token.
 */
export function useRunRows(searchText: string): Remote<RunRows> {
  const { value: workflows, result: live } = useLiveList('workflows');
  const { queues } = useObservable(lists);
  const namespaces = [...namespacesWithCanvasRuns(useNamespaces(), queues), ...useUnlistedNamespaces('queues')];
  const selectors = canvasRunSelectors(useDebounced(searchText));
  const key = namespaces.length === 0 ? undefined : JSON.stringify([namespaces, selectors]);
  const { value, result } = useRead(
    key,
    (signal) => readAcrossNamespaces(namespaces, (namespace) => readRows(namespace, selectors, signal)),
    { everyMs: REFRESH_MS },
  );
  const { items, cutShort = [] } = value ?? {};
  const rows = useMemo(() => withCanvasRuns(workflows ?? [], items ?? []), [workflows, items]);
  const missing = missingFrom(result).map(
    (why) => `Runs without a Workflow object (CanvasRuns) may be missing: ${why}`,
  );
  if (live === undefined || 'error' in live) return remoteOf<RunRows>(live);
  const isLoading = queues === undefined || (key !== undefined && result === undefined);
  return remoteOf(readResultOf({ rows, hasMore: cutShort.length > 0, isLoading }, [...missingFrom(live), ...missing]));
}

async function readRows(
  namespace: string,
  selectors: readonly string[],
  signal: AbortSignal,
): Promise<ItemPage<WorkflowRow>> {
  const pages = [];
  // Live runs are read first, so that a run that ends between the requests is read twice instead of being missed.
  for (const fieldSelector of selectors) {
    const query = { fieldSelector, limit: MAX_CANVAS_RUNS, atLeast: 1 };
    pages.push(await readList<ListedRun>(dataPath('canvasruns', namespace), signal, query));
  }
  return {
    items: pages.flatMap(({ items }) => items.map(rowOf)),
    warnings: pages.flatMap(({ warnings }) => warnings),
    next: pages.find(({ next }) => next !== '')?.next ?? '',
  };
}

type ListedRun = Workflow & { readonly taskId: string; readonly queue: string };

/**
 * Adds the task id and queue as labels, so that the filter finds a run by its client id. That id is part of the name
 * only if it is a UUID.
 */
function rowOf(run: ListedRun): WorkflowRow {
  const row = workflowRow(run);
  return { ...row, labels: [...row.labels, `id=${run.taskId}`, `queue=${run.queue}`] };
}

/** Reads the Workflow or CanvasRun with this name. */
export async function readRun(
  namespace: string,
  name: string,
  mayBeCanvasRun: boolean,
  signal?: AbortSignal,
): Promise<Workflow> {
  const readWorkflow = (): Promise<Workflow> =>
    readLosslessJson<Workflow>(arpeggioPath('workflows', namespace, name), signal);
  const readCanvasRun = (): Promise<Workflow> =>
    readLosslessJson<Workflow>(dataPath('canvasruns', namespace, name), signal);
  if (!mayBeCanvasRun) return readWorkflow();
  try {
    return await readCanvasRun();
  } catch (error) {
    // A promoted CanvasRun disappears from the data API only after its Workflow exists, so try that next.
    return readWorkflow().catch((other: unknown) => {
      const isUnknown = asProblem(other).kind === 'Missing' && asProblem(error).kind !== 'Missing';
      throw isUnknown ? error : other;
    });
  }
}
