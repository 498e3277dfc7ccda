// Searches the queues for waiting tasks through the data API, for the `tasks` and `why` subcommands of `kubectl
// arpeggio`.
import { escapeSelectorValue } from '#core/tasks/attempts/show/selector-value.ts';
import type { QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath } from '#io/kube/resource.ts';
import type { Invocation } from '../invocation.ts';
import { formatCommandError } from '../format-error.ts';
import { taskViews } from './task-views.ts';

export type WaitingTask = QueuedTask & KubeObject;

export interface WaitingQuery {
  readonly method: 'GET' | 'DELETE';
  readonly fieldSelector: string;
  readonly limit: number;
}

/**
 * Yields the pages of a search (GET) or a drop (DELETE) in the namespace. A page may be empty, because the server
 * spends at most two seconds on each.
 */
export async function* waitingTaskPages(
  { cluster, signal }: Invocation,
  { method, ...query }: WaitingQuery,
): AsyncGenerator<readonly WaitingTask[]> {
  const path = collectionPath(taskViews.waiting.resource, cluster.namespace);
  for (let next: string | undefined; next !== '';) {
    const text = await cluster.client.call({ method, path, query: { ...query, continue: next }, signal });
    const page = JSON.parse(text) as { items: readonly WaitingTask[]; metadata: { continue?: string } };
    yield page.items;
    next = page.metadata.continue ?? '';
  }
}

/**
 * Returns the waiting task with this id, or undefined if there is none. If the search fails, returns a message that
 * says why.
 */
export async function findWaitingTask(
  call: Invocation,
  id: string,
  queue?: string,
): Promise<WaitingTask | string | undefined> {
  const fieldSelector = `taskId=${escapeSelectorValue(id)}${queue === undefined ? '' : `,queue=${queue}`}`;
  try {
    for await (const [task] of waitingTaskPages(call, { method: 'GET', fieldSelector, limit: 1 }))
      if (task !== undefined) return task;
    return undefined;
  } catch (error) {
    return describeSearchFailure(error);
  }
}

const searchFailedMessage = 'it is not known whether such a task waits';

/** Returns the message for a failed search. Rethrows any error that is not an error response of the API server. */
export function describeSearchFailure(error: unknown): string {
  const reason = isKubeError(error) && error.status !== undefined ? formatCommandError(error) : undefined;
  if (reason === undefined) throw error;
  return reason.startsWith(searchFailedMessage) ? reason : `${searchFailedMessage}: ${reason}`;
}
