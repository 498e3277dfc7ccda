// Extracts the fields that the data API shows of a raw Celery message: task name, id, arguments, priority and times.
// Tolerates malformed and truncated messages.
import { readableJson } from '#core/base/plain-text.ts';
import { fieldsOf, stringOf } from '#core/base/json-fields.ts';
import { decodeTaskMessage, type Inflate } from '#core/celery/decode-task-message.ts';
import { realTaskNameOf } from '#core/celery/values/large-value.ts';
import { keyHeader, resentHeader } from '#core/celery/task-message.ts';
import { hasErrbacks } from '#core/tasks/execution/failed-dead-letter.ts';
import { parseObjectOrUndefined, type ShownMessage } from './list-entry.ts';

/** The fields of a message that are shown to users, or are needed to send it again. */
export interface MessageFacts {
  readonly task: string;
  readonly id: string;
  /** JSON text, possibly truncated. Undefined if the message is unreadable, or too long to be read completely. */
  readonly args: string | undefined;
  readonly kwargs: string | undefined;
  /** Undefined if the arguments are. */
  readonly hasErrbacks?: boolean;
  readonly priority: number;
  /** ISO 8601, as the client wrote it. */
  readonly expires: string | undefined;
  readonly eta: string | undefined;
  /** The UID of the Workflow of which this task is a step. */
  readonly workflowUid: string | undefined;
  /** How many times the message was a dead letter before, and when the first time was. */
  readonly before: { readonly count: number; readonly firstTime: string } | undefined;
}

export interface ArgumentDisplayOptions {
  /** Maximum number of characters of the arguments that are shown. */
  readonly maxCharacters: number;
  readonly inflate?: Inflate;
}

/** Extracts whatever fields are readable. Never throws. */
export function messageFactsOf(message: ShownMessage, options: ArgumentDisplayOptions): MessageFacts {
  const parts = parseObjectOrUndefined(message.text) ?? {};
  const headers = fieldsOf(parts['headers']);
  const properties = fieldsOf(parts['properties']);
  const { priority } = properties;
  return {
    ...argumentsOf(message, options),
    task: stringOf(realTaskNameOf(headers)) ?? '',
    id: stringOf(headers['id']) ?? stringOf(properties['correlation_id']) ?? '',
    priority: typeof priority === 'number' ? priority : 0,
    expires: stringOf(headers['expires']),
    eta: stringOf(headers['eta']),
    workflowUid: stringOf(headers[keyHeader])?.split('/')[0],
    before: earlierDeadLettersOf(headers[resentHeader]),
  };
}

function argumentsOf(
  { text, isCut }: ShownMessage,
  { maxCharacters, inflate }: ArgumentDisplayOptions,
): Pick<MessageFacts, 'args' | 'kwargs' | 'hasErrbacks'> {
  const decoded = isCut ? undefined : decodeTaskMessage(text, inflate);
  if (decoded?.ok !== true) return { args: undefined, kwargs: undefined };
  const { argsText, kwargsText } = decoded.value;
  return {
    args: readableJson(argsText, maxCharacters),
    kwargs: readableJson(kwargsText, maxCharacters),
    hasErrbacks: hasErrbacks(decoded.value),
  };
}

function earlierDeadLettersOf(value: unknown): MessageFacts['before'] {
  const [count, firstTime] = Array.isArray(value) ? (value as unknown[]) : [];
  return typeof count === 'number' && typeof firstTime === 'string' ? { count, firstTime } : undefined;
}
