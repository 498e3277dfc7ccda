// Builds the Celery monitoring events that a worker sends for a task: `task-received`, `task-started`,
// `task-succeeded`, `task-failed` and so on.
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { exceptionRepr } from '#core/celery/results/exception.ts';
import { pythonRepr } from '#core/celery/python-repr.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from './outcome.ts';

/** The type of an event about a task, and the fields that only this type has. */
export type TaskEvent = readonly [type: string, fields: Readonly<Record<string, unknown>>];

/** `args` and `kwargs` are the message's `argsrepr` and `kwargsrepr`. */
export function receivedEvent(
  { id: uuid, task: name, rootId, parentId, retries, eta, expires }: TaskMessage,
  { args, kwargs }: { readonly args: string; readonly kwargs: string },
): TaskEvent {
  return ['task-received', { uuid, name, args, kwargs, root_id: rootId, parent_id: parentId, retries, eta, expires }];
}

export function startedEvent({ id: uuid }: TaskMessage): TaskEvent {
  return ['task-started', { uuid }];
}

/** The event of a task's end. Undefined where Celery sends none. `ended` comes from `settle`. */
export function endedEvent(
  { id: uuid }: TaskMessage,
  outcome: Outcome,
  { ended, runtimeMs }: { readonly ended: ResultMeta | undefined; readonly runtimeMs: number },
): TaskEvent | undefined {
  if (outcome.kind === 'Requeued') return ['task-rejected', { uuid, requeue: true }];
  if (ended === undefined) return undefined;
  const { resultText, traceback = null } = ended;
  switch (ended.status) {
    case 'SUCCESS':
      return ['task-succeeded', { uuid, result: resultRepr(resultText), runtime: runtimeMs / 1_000 }];
    case 'REVOKED':
      return ['task-revoked', { uuid, ...revocationOf(outcome) }];
    default:
      return [
        ended.status === 'RETRY' ? 'task-retried' : 'task-failed',
        { uuid, exception: storedExceptionRepr(resultText), traceback },
      ];
  }
}

function revocationOf(outcome: Outcome): object {
  const reason = outcome.kind === 'Revoked' ? outcome.reason : '';
  const terminated = reason === 'terminated';
  return { terminated, signum: terminated ? 15 : null, expired: reason === 'expired' };
}

/** Celery truncates the repr of a result to the same length. */
const maxReprLength = 1_024;

function resultRepr(text: JsonText): string {
  // A long text is not parsed, because that would block other tasks.
  return truncateRepr(text.length > maxReprLength ? text : pythonRepr(parseKeepingNumbers(text)));
}

/** Formats an exception, given as JSON in the form of the result store. */
function storedExceptionRepr(text: JsonText): string {
  const { exc_type: type, exc_message: args } = parseKeepingNumbers(text) as { exc_type: string; exc_message: unknown };
  return truncateRepr(exceptionRepr({ type, messageText: JSON.stringify(args) as JsonText, module: '' }));
}

function truncateRepr(text: string): string {
  return text.length > maxReprLength ? `${text.slice(0, maxReprLength - 3)}...` : text;
}
