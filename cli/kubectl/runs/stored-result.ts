// Reads the results of tasks from Celery's result backend, through the data API, for `kubectl arpeggio result` and
// `pull`.
import { chunksOf } from '#core/base/chunks.ts';
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { objectPath } from '#io/kube/resource.ts';
import type { Cluster } from '../cluster.ts';
import { dataResources } from './read-run.ts';

export type StoredResult =
  | { readonly state: 'Found'; readonly value: unknown; readonly hasArrays: boolean }
  | { readonly state: 'Failed'; readonly error: string }
  /** The backend has only an intermediate state, such as STARTED or a progress report. */
  | { readonly state: 'Unfinished'; readonly stored: string }
  /** The backend no longer has an entry for the task. */
  | { readonly state: 'Gone' }
  | { readonly state: 'TooLong'; readonly bytes: number };

/** The URL with this many ids has about 4 KB, which proxies in front of an API server accept. */
const idsPerRequest = 100;
/** A client may choose an id that cannot be written in a selector, or that is too long for the URL. */
const selectableId = /^[\w.-]{1,64}$/;

/** Like `readResult` for each id, but with one request for many. */
export async function readResults(
  cluster: Cluster,
  namespace: string,
  taskIds: readonly string[],
): Promise<ReadonlyMap<string, StoredResult>> {
  const results = new Map<string, StoredResult>();
  const selectable = taskIds.length > 1 ? taskIds.filter((id) => selectableId.test(id)) : [];
  try {
    for (const ids of chunksOf(selectable, idsPerRequest)) {
      const fieldSelector = `metadata.name in (${ids.join(',')})`;
      const scope = { resource: dataResources.taskResults, namespace, fieldSelector };
      const { objects } = await listObjects<TaskResultFields & KubeObject>(cluster.client, scope);
      for (const id of ids) results.set(id, { state: 'Gone' });
      for (const found of objects) results.set(found.metadata.name, storedResultOf(found));
    }
  } catch (error) {
    // A role may allow `get` without `list`.
    if (!isKubeError(error, 'Forbidden')) throw error;
  }
  const unread = taskIds.filter((id) => !results.has(id));
  await Promise.all(unread.map(async (id) => results.set(id, await readResult(cluster, namespace, id))));
  return results;
}

export async function readResult({ client }: Cluster, namespace: string, taskId: string): Promise<StoredResult> {
  try {
    const path = objectPath(dataResources.taskResults, { namespace, name: taskId });
    return storedResultOf(JSON.parse(await client.call({ method: 'GET', path })) as TaskResultFields);
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return { state: 'Gone' };
    throw error;
  }
}

/** The data API truncates results to about 64,000 characters. Longer ones are reported as `TooLong`. */
function storedResultOf({ state, result, error, bytes, hasArrays = false }: TaskResultFields): StoredResult {
  if (error !== undefined) return { state: 'Failed', error };
  // For a very long result, even the state may be unknown.
  if (state !== 'SUCCESS' && state !== '') return { state: 'Unfinished', stored: state };
  if (result === undefined) return { state: 'TooLong', bytes };
  try {
    return { state: 'Found', value: parseKeepingNumbers(result), hasArrays };
  } catch {
    // The JSON was truncated, and ends in an ellipsis.
    return { state: 'TooLong', bytes };
  }
}
