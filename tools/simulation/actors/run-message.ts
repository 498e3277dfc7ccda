// Executes one task message in a simulated worker. It unwraps chunks and errback carriers, calls the simulated task
// body, and returns the result to store.
import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { carrierTask, decodeCarrier } from '#core/celery/carrier.ts';
import { decodeMapCall, mapTask, starmapTask } from '#core/celery/map-call.ts';
import { statusOf } from '#core/celery/results/result-meta.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { Violation } from '../oracle/violation.ts';
import type { Chunk, Execution, CarriedFailure } from '../oracle/workflow-case.ts';

/** How the body of a task ends. The simulation decides that. */
export interface TaskOutcome {
  readonly end: 'Succeeds' | 'Fails' | 'Retries';
  readonly text: string;
}

export interface TaskInvocation extends Omit<Execution, 'succeeded' | 'text'> {
  readonly run48: string;
  /** How often the task has retried itself with `self.retry()`. */
  readonly retries: number;
  /** Whether it exceeded its time limit. */
  readonly isTooLong: boolean;
  /** The outcome of a task that ends without running, because the worker fails it or it is a merged duplicate. */
  readonly given?: TaskOutcome;
  /** The `arpeggio_key` header of the message: `<uid>/<step>/<member>`. */
  readonly key: string;
}

/** A call of a Celery client that belongs to no run. */
export interface PlainCall extends Pick<TaskInvocation, 'retries' | 'given'> {
  readonly id: string;
}

/** The result that a worker stores for a message. */
export interface StoredOutcome {
  readonly id: string;
  readonly status: string;
  readonly text: string;
  readonly isReference?: boolean;
}

export interface ExecutionContext {
  /** Runs the body of a task, and returns its outcome. */
  readonly execute: (called: TaskInvocation) => TaskOutcome;
  /** Reads the result that is stored under an id. */
  readonly storedText: (id: string) => string;
  /**
   * Whether any execution of this message has failed. If it was delivered twice, the other copy may have stored a
   * success since.
   */
  readonly hasFailed: (id: string) => boolean;
}

/**
 * Calls the task body for a message. Throws a `Violation` for a message that no worker should receive. `isTooLong` says
 * that the task was stopped at its time limit.
 */
export function runMessage(message: TaskMessage, isTooLong: boolean, context: ExecutionContext): StoredOutcome {
  if (message.task === carrierTask) return runCarrier(message, context);
  const { id, task, argsText, kwargsText } = message;
  const call = { id: stepIdOf(message), ...unwrapCall(task, argsText, kwargsText) };
  const { end, text } = context.execute({ ...invocationOf(message, call), retries: message.retries, isTooLong });
  return { id, status: statusByOutcome[end], text };
}

/** The result of a task that was revoked or has expired. */
export function revokedOutcome(id: string, why: 'revoked' | 'expired'): StoredOutcome {
  const text = `{"exc_type": "TaskRevokedError", "exc_message": ["${why}"], "exc_module": "celery.exceptions"}`;
  return { id, status: 'REVOKED', text };
}

export const statusByOutcome = { Succeeds: 'SUCCESS', Fails: 'FAILURE', Retries: 'RETRY' } as const;

/**
 * Runs a carrier as an unmodified Celery worker does. The errback gets the request of the failed task, and a ChordError
 * shows that it was called.
 */
function runCarrier(message: TaskMessage, { execute, storedText, hasFailed }: ExecutionContext): StoredOutcome {
  const carrier = decodeCarrier(message.argsText);
  if (!carrier.ok) throw new Violation('P5', `a carrier that no worker can read: ${carrier.error.message}`);
  const { failed, handlerId: id, errbacks } = carrier.value;
  const told: CarriedFailure = { task: failed.task, args: elements(failed.argsText) ?? [], kwargs: failed.kwargsText };
  // If two copies of a message had different outcomes, the broker caused that. What Celery does then is not simulated.
  if (statusOf(storedText(failed.id)) === 'SUCCESS' && !hasFailed(failed.id))
    throw new Violation('P5', `a carrier for ${failed.task} finds a SUCCESS: it would run again`);
  for (const { task, argsText, kwargsText } of errbacks) {
    // The errback runs inside another task, so it cannot retry itself.
    const called = invocationOf(message, { id, task, argsText, kwargsText });
    execute({ ...called, told, retries: Infinity, isTooLong: false });
  }
  const text = '{"exc_type": "ChordError", "exc_message": ["raised"], "exc_module": "x"}';
  return { id, status: 'FAILURE', text };
}

interface BodyCall {
  readonly task: string;
  readonly argsText: JsonText;
  readonly kwargsText: JsonText;
  readonly chunk?: Chunk;
}

function invocationOf(message: TaskMessage, call: BodyCall & { readonly id: string }) {
  const fields = decodeTaskId(call.id);
  if (fields === undefined) throw new Error(`${call.id} is not an id of ours`);
  const key = JSON.parse(message.headers.get('arpeggio_key') ?? '""') as string;
  const { task, argsText, kwargsText, chunk } = call;
  const args = elements(argsText) ?? [];
  return { ...fields, key, task, args, kwargs: kwargsText, ...(chunk === undefined ? {} : { chunk }) };
}

/** Returns the call that the message stands for. A chunk calls a built-in Celery task, which calls the user's task. */
function unwrapCall(task: string, argsText: JsonText, kwargsText: JsonText): BodyCall {
  if (task !== mapTask && task !== starmapTask) return { task, argsText, kwargsText };
  const decoded = decodeMapCall(kwargsText);
  if (!decoded.ok) throw new Error(`a chunk that no worker can read: ${decoded.error.message}`);
  const { call, items } = decoded.value;
  return { ...call, chunk: { by: task, items } };
}
