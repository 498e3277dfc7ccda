// Executes the body of a task for a simulated worker, and returns the outcome to store. The task is either a step of a
// run or a plain call.
import { defined } from '#core/base/defined.ts';
import { elements } from '#core/base/json-span.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { Violation } from '../oracle/violation.ts';
import {
  revokedOutcome,
  runMessage,
  statusByOutcome,
  type StoredOutcome,
  type TaskInvocation,
  type TaskOutcome,
} from './run-message.ts';
import type { WorkerContext } from './worker-context.ts';
import type { AcceptedMessage } from './worker-triage.ts';

type TaskContext = Pick<WorkerContext<unknown>, 'execute' | 'hasFailed' | 'results' | 'keys' | 'sent' | 'onViolation'>;

/** `isTooLong` says that the task has exceeded its time limit. */
export function executeTask(context: TaskContext, accepted: AcceptedMessage, isTooLong: boolean): StoredOutcome {
  const { execute, hasFailed, results } = context;
  const { message } = accepted;
  const given = defined({ given: accepted.given });
  const plain = decodeTaskId(stepIdOf(message)) === undefined ? executePlainCall(context, message, given) : undefined;
  if (plain !== undefined) return { id: message.id, status: statusByOutcome[plain.end], text: plain.text };
  const storedText = (of: string): string => results.data.results.texts.get(of) ?? '';
  const call = (called: TaskInvocation): TaskOutcome => execute({ ...called, ...given });
  try {
    return runMessage(message, isTooLong, { execute: call, storedText, hasFailed });
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    context.onViolation(error);
    return revokedOutcome(message.id, 'revoked');
  }
}

/** Executes a call that is not a step of a run: a client's plain call, or an errback that a worker has sent. */
function executePlainCall(
  { keys, sent }: TaskContext,
  { id, task, argsText, retries }: TaskMessage,
  given: Pick<AcceptedMessage, 'given'>,
): TaskOutcome | undefined {
  return (
    keys?.execute({ id, retries, ...given }) ??
    sent?.execute({ task, args: elements(argsText) ?? [], retries, ...given })
  );
}
