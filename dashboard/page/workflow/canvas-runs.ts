// Loads CanvasRuns (runs without a Workflow object) from the data API, so that the dashboard can list and show them
// together with Workflows.
import { useMemo } from 'react';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowRow } from '../../messages.ts';
import { workflowRow } from '../../server/rows/workflow-row.ts';
import { useObservable } from '../connection/observable.ts';
import { mapSettled } from '../connection/fan-out.ts';
import { lists } from '../connection/live-lists.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { asProblem, type Problem } from '../connection/problem.ts';
import { arpeggioPath, dataPath, readLosslessJson, readPage } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { useDebounced } from '../connection/use-debounced.ts';
import { canvasRunSelectors, namespacesWithCanvasRuns, withCanvasRuns } from '../rows/canvas-run-rows.ts';

/**
 * Maximum number of live runs, of failed runs and of succeeded runs that are read from each namespace. A search finds
 * the others.
 */
export const MAX_CANVAS_RUNS = 200;
const REFRESH_MS = 3_000;

interface CanvasRunRows {
  readonly rows: readonly WorkflowRow[];
  readonly hasMore: boolean;
  /** Why the CanvasRuns of a namespace could not be read. */
  readonly problem: Problem | undefined;
}

export interface RunRows extends Omit<CanvasRunRows, 'rows'> {
  /** Undefined until the Workflows have loaded. */
  readonly rows: readonly WorkflowRow[] | undefined;
}

/**
 * The rows of all Workflows and of the newest CanvasRuns. CanvasRuns change too often to be streamed, so the page polls
 * them every few seconds with the user's own token.
 */
export function useRunRows(searchText: string): RunRows {
  const { workflows, queues } = useObservable(lists);
  const namespaces = namespacesWithCanvasRuns(useNamespaces(), queues);
  const selectors = canvasRunSelectors(useDebounced(searchText));
  const key = namespaces.length === 0 ? undefined : JSON.stringify([namespaces, selectors]);
  const { value } = useRemote(key, (signal) => readRows(namespaces, selectors, signal), { everyMs: REFRESH_MS });
  const rows = useMemo(() => workflows && withCanvasRuns(workflows, value?.rows ?? []), [workflows, value]);
  return { rows, hasMore: value?.hasMore ?? false, problem: value?.problem };
}

async function readRows(
  namespaces: readonly string[],
  selectors: readonly string[],
  signal: AbortSignal,
): Promise<CanvasRunRows> {
  const results = await mapSettled(namespaces, async (namespace) => {
    const pages = [];
    // Live runs are read first, so that a run that ends between the requests is read twice instead of being missed.
    for (const fieldSelector of selectors) {
      const query = new URLSearchParams({ fieldSelector, limit: String(MAX_CANVAS_RUNS) });
      const path = `${dataPath('canvasruns', namespace)}?${query.toString()}`;
      let page = await readPage<ListedRun>(path, signal);
      // The data API ends a page after a time limit, even if it has found nothing yet.
      while (page.items.length === 0 && page.next !== '')
        page = await readPage(`${path}&continue=${encodeURIComponent(page.next)}`, signal);
      pages.push(page);
    }
    return pages;
  });
  const pages = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  const [problem] = results.flatMap((result) => (result.status === 'rejected' ? [asProblem(result.reason)] : []));
  const rows = pages.flatMap(({ items }) => items.map(rowOf));
  return { rows, hasMore: pages.some(({ next }) => next !== ''), problem };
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
