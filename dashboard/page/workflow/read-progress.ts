// Reads the live progress of running Workflows from the data API, for a run's page and for the list of runs. The status
// of a long run is written only every few minutes, to limit the load on the API server.
import { useMemo } from 'react';
import type { WorkflowProgressFields } from '#core/resources/queue-contents/workflow-progress.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isInProgress, withProgress } from '#core/runs/workflow/status/live-progress.ts';
import type { WorkflowRow } from '../../messages.ts';
import { mapSettled } from '../connection/fan-out.ts';
import { asProblem, type Problem } from '../connection/problem.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';

export interface RunWithProgress {
  readonly workflow: Workflow;
  /** Why live progress could not be read. The counts then come from status. */
  readonly lag?: Problem;
}

/**
 * Status is updated within seconds whenever another twentieth of the tasks has ended, so lists need no live progress
 * for runs up to this size.
 */
const MAX_TASKS_WITHOUT_POLLING = 20;
/**
 * Maximum number of rows that get live progress, because the data API reads all state slots of a run for each response.
 */
const MAX_LIVE_ROWS = 10;
const REFRESH_MS = 5_000;

function readProgress(namespace: string, name: string, signal: AbortSignal): Promise<WorkflowProgressFields> {
  return readJson(dataPath('workflowprogresses', namespace, name), signal);
}

/** Returns the Workflow with its live progress merged into its status. */
export async function readRunWithProgress(workflow: Workflow, signal: AbortSignal): Promise<RunWithProgress> {
  const { metadata, status } = workflow;
  if (status === undefined || !isInProgress(status.state)) return { workflow };
  return readProgress(metadata.namespace, metadata.name, signal).then(
    (progress) => ({ workflow: { ...workflow, status: withProgress(status, progress) } }),
    (error: unknown) => ({ workflow, lag: asProblem(error) }),
  );
}

/** Returns the rows, with live counts for the first few large runs that are in progress. */
export function useLiveRows(rows: readonly WorkflowRow[]): readonly WorkflowRow[] {
  const large = rows
    .filter(({ state, total }) => isInProgress(state) && total > MAX_TASKS_WITHOUT_POLLING)
    .slice(0, MAX_LIVE_ROWS);
  const runKeys = large.map(({ namespace, name }) => `${namespace}/${name}`);
  const read = async (signal: AbortSignal) => {
    const results = await mapSettled(runKeys, (runKey) =>
      readProgress(...(runKey.split('/') as [string, string]), signal),
    );
    return new Map(results.map((each, at) => [large[at]?.uid, each.status === 'fulfilled' ? each.value : undefined]));
  };
  const { value } = useRemote(runKeys.length === 0 ? undefined : 'progress', read, { everyMs: REFRESH_MS });
  return useMemo(
    () => (value === undefined ? rows : rows.map((row) => rowWith(row, value.get(row.uid)))),
    [rows, value],
  );
}

function rowWith(row: WorkflowRow, progress: WorkflowProgressFields | undefined): WorkflowRow {
  if (progress === undefined || !isInProgress(row.state) || progress.done < row.done) return row;
  const { done, total, running, failed } = progress;
  return { ...row, done, total, running, failed };
}
