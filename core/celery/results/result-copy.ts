// Copies a task's stored result to the task id that a Celery client chose and is waiting on, and marks the copy so that
// the engine does not mistake it for a result that a worker stored.
import { topLevelSpan } from '../../base/json-span.ts';

/** The field that marks a copy. It is always the last one. */
export const copyField = 'arpeggio_copy';

/** The text with which a copy ends. */
export const copyMark = `, "${copyField}": true}`;

/**
 * Rewrites a stored result for storage under a client id. The mark distinguishes it from the result of a task whose
 * message has that id.
 */
export function copyResultToId(id: string, text: string): string {
  const span = topLevelSpan(text, 'task_id');
  const named = span === undefined ? text : text.slice(0, span[0]) + JSON.stringify(id) + text.slice(span[1]);
  return named.trimEnd().slice(0, -1) + copyMark;
}

export function isResultCopy(text: string): boolean {
  return text.endsWith(copyMark);
}
