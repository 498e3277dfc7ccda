// Helpers that add CanvasRuns (runs without a Workflow object) to the dashboard's list of Workflows: which namespaces
// to query, with which selectors, and how to merge the rows.
import { canvasRunListSelectors } from '#core/queues/contents/select-canvas-runs.ts';
import { textSelectorsOf } from '#core/queues/contents/run-search.ts';
import type { QueueRow, WorkflowRow } from '../../messages.ts';
import { newestFirst } from './row-store.ts';

/** The namespaces to query for CanvasRuns: those with a queue that allows them. */
export function namespacesWithCanvasRuns(
  namespaces: readonly string[],
  queues: readonly QueueRow[] | undefined,
): readonly string[] {
  if (queues === undefined) return [];
  const eligible = new Set(
    queues.filter(({ hasCanvasRuns }) => hasCanvasRuns === true).map(({ namespace }) => namespace),
  );
  return namespaces.filter((namespace) => eligible.has(namespace));
}

/**
 * The field selectors for a search text: one each for live, failed and succeeded runs. They can match too many runs, so
 * the page filters again.
 */
export function canvasRunSelectors(searchText: string): readonly string[] {
  const texts = textSelectorsOf(searchText);
  return canvasRunListSelectors.map((selector) => [selector, ...texts].join());
}

/**
 * Merges the rows by name. The row of a Workflow wins over that of a CanvasRun, and among CanvasRuns the one that was
 * read last.
 */
export function withCanvasRuns(
  workflows: readonly WorkflowRow[],
  runs: readonly WorkflowRow[],
): readonly WorkflowRow[] {
  if (runs.length === 0) return workflows;
  const keyOf = ({ namespace, name }: WorkflowRow): string => `${namespace}/${name}`;
  const others = new Map(runs.map((row) => [keyOf(row), row]));
  for (const row of workflows) others.delete(keyOf(row));
  return [...workflows, ...others.values()].sort(newestFirst);
}
