// Pages through the data API's list of waiting tasks (`queuedtasks`): with GET to search for tasks, or with DELETE to
// drop them.
import { parseWarningHeader } from '#core/base/http-warnings.ts';
import type { QueuedTask } from '#core/queue-contents/show-queued-task.ts';
import { dataPath, request } from '../connection/request.ts';

export interface WaitingPage {
  readonly items: readonly QueuedTask[];
  /** Messages that say what could not be searched. */
  readonly warnings: readonly string[];
  readonly isLast: boolean;
}

export interface WaitingQuery {
  readonly namespace: string;
  readonly selector: string;
  readonly limit: number;
}

/**
 * Yields each page of results. A page may be empty. Throws a Problem if a request fails, which includes a search that
 * found nothing and was incomplete.
 */
export async function* waitingPages(
  { namespace, selector, limit }: WaitingQuery,
  init: RequestInit,
): AsyncGenerator<WaitingPage> {
  const query = new URLSearchParams({ fieldSelector: selector, limit: String(limit) });
  for (let next: string | undefined; next !== '';) {
    const response = await request(`${dataPath('queuedtasks', namespace)}?${query.toString()}`, init);
    const { items, metadata } = (await response.json()) as { items: QueuedTask[]; metadata?: { continue?: string } };
    next = metadata?.continue ?? '';
    query.set('continue', next);
    yield { items, warnings: parseWarningHeader(response.headers.get('warning') ?? ''), isLast: next === '' };
  }
}
