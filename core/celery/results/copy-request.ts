// Builds the message that asks a Celery pool to copy results from the connection's result store into the app's own
// result backend.
import { stringifyJson } from '../../base/json-text.ts';
import { encodeTaskMessage } from '../encode-task-message.ts';

/** The header that marks such a request. */
export const copyResultsHeader = 'arpeggio_copy_results';

/**
 * The built-in task that carries the request. In a worker that does not know the header, it just returns its arguments.
 */
export const copyResultsTask = 'celery.accumulate';

export interface CopyRequest {
  /** The id of the message, and its delivery tag. */
  readonly id: string;
  readonly queue: string;
  /** The ids of the results. */
  readonly ids: readonly string[];
  /** By id, the reply queue of the task's caller. The backend `rpc://` stores nothing, and sends a result there. */
  readonly replyTo?: Readonly<Record<string, string>> | undefined;
}

export function encodeCopyRequest({ id, queue, ids, replyTo }: CopyRequest): string {
  return encodeTaskMessage({
    id,
    queue,
    deliveryTag: id,
    task: copyResultsTask,
    ignoreResult: true,
    argsText: stringifyJson(ids),
    kwargsText: stringifyJson(replyTo === undefined ? {} : { reply_to: replyTo }),
    headers: new Map([[copyResultsHeader, stringifyJson(true)]]),
  });
}
