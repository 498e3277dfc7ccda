// Reads and writes the header that records since when workers have been passing a message on because its task is not
// registered with them.
import { entries, objectOf } from '../../base/json-span.ts';
import type { JsonText } from '../../base/json-text.ts';
import { unknownSinceHeader, type TaskMessage } from '../task-message.ts';

/** When a worker first passed this message on, in milliseconds since 1970. */
export function unknownSinceMs({ headers }: Pick<TaskMessage, 'headers'>): number | undefined {
  const text = headers.get(unknownSinceHeader) ?? '';
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

/**
 * Adds the header, unless the message already has it. The task has not started, so the message is not marked as
 * redelivered.
 */
export function markUnknownTask(raw: string, nowMs: number): string {
  const message = entries(raw);
  const headers = entries(message?.get('headers') ?? '');
  if (message === undefined || headers === undefined || headers.has(unknownSinceHeader)) return raw;
  headers.set(unknownSinceHeader, String(Math.floor(nowMs)) as JsonText);
  message.set('headers', objectOf(headers));
  return objectOf(message);
}
