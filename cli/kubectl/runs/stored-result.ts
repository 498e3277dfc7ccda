// Reads the result of one task from Celery's result backend, through the data API, for `kubectl arpeggio result` and
// `pull`.
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath } from '#io/kube/resource.ts';
import type { Cluster } from '../cluster.ts';
import { dataResources } from './read-run.ts';

export type StoredResult =
  | { readonly state: 'Found'; readonly value: unknown }
  | { readonly state: 'Failed'; readonly error: string }
  /** The backend has only an intermediate state, such as STARTED or a progress report. */
  | { readonly state: 'Unfinished'; readonly stored: string }
  /** The backend no longer has an entry for the task. */
  | { readonly state: 'Gone' }
  | { readonly state: 'TooLong'; readonly bytes: number };

/** The data API truncates results to about 64,000 characters. Longer ones are reported as `TooLong`. */
export async function readResult({ client }: Cluster, namespace: string, taskId: string): Promise<StoredResult> {
  let found: TaskResultFields;
  try {
    const path = objectPath(dataResources.taskResults, { namespace, name: taskId });
    found = JSON.parse(await client.call({ method: 'GET', path })) as TaskResultFields;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return { state: 'Gone' };
    throw error;
  }
  const { state, result, error, bytes } = found;
  if (error !== undefined) return { state: 'Failed', error };
  // For a very long result, even the state may be unknown.
  if (state !== 'SUCCESS' && state !== '') return { state: 'Unfinished', stored: state };
  if (result === undefined) return { state: 'TooLong', bytes };
  try {
    return { state: 'Found', value: parseKeepingNumbers(result) };
  } catch {
    // The JSON was truncated, and ends in an ellipsis.
    return { state: 'TooLong', bytes };
  }
}
