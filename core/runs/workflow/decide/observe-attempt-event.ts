// Translates a worker's attempt event (its report of a task's start or end) into an observation, the input of the
// engine. These events reveal what the result backend does not: that a task has started, or that it ended without
// storing a result.
import {
  interruptedError,
  serverLostError,
  throttledErrorPrefix,
  type AttemptEvent,
  type AttemptState,
} from '#core/tasks/attempts/attempt-event.ts';
import { stringifyJson, nullText } from '#core/base/json-text.ts';
import { engineFailure, type Failure } from '../state/failure.ts';
import type { Observation } from './observation.ts';

type AttemptAddress = Pick<Observation, 'step' | 'member' | 'attempt'>;

const noResultMessages: Partial<Record<AttemptState, string>> = {
  Ignored: 'the task raised Ignore, and so it stored no result',
  Rejected: 'the task raised Reject, and so it stored no result',
  Broken: 'the task replaced itself, a task in the replacement failed, and Celery stored no result for the step',
  Unstored: 'the task finished, but its worker stored no result (ignore_result or task_ignore_result)',
};

/**
 * Whether the attempt is still active, whatever queues and other workers say: its worker runs it, or has replaced the
 * task.
 */
export function isAttemptActive(event: AttemptEvent | undefined): boolean {
  return event?.attempt === 'Begun' || event?.attempt === 'Replaced';
}

/**
 * Whether the event says that the attempt has ended, possibly without a result. If a result is stored after all, the
 * result takes precedence over the event.
 */
export function endsStep(event: AttemptEvent | undefined): boolean {
  return event !== undefined && (event.attempt === 'Stopped' || event.attempt in noResultMessages);
}

/**
 * Whether the task requeued itself in a stopping pod, has lost its server, was throttled, or returned to its queue from
 * a failed batch. Its `timeLimit` must not count while it waits for another worker.
 */
export function wasInterrupted({ attempt, error = '', batch }: AttemptEvent): boolean {
  const hasCause = error === interruptedError || error === serverLostError || error.startsWith(throttledErrorPrefix);
  return attempt === 'Requeued' && (hasCause || batch?.isSplit === true);
}

/** Returns the observation for an attempt event, or undefined where the stored result says more. */
export function observeAttemptEvent(
  { step, member, attempt }: AttemptAddress,
  event: AttemptEvent,
): Observation | undefined {
  const at = { step, member, attempt, worker: event.worker };
  if (isAttemptActive(event)) return { ...at, seen: 'Started' };
  if (event.attempt === 'Retrying' || wasInterrupted(event)) return { ...at, seen: 'Retrying' };
  if (event.attempt === 'Stopped') return { ...at, seen: 'Revoked', failure: revocationOf(event) };
  const why = noResultMessages[event.attempt];
  if (why === undefined) return undefined;
  const error = event.error === undefined ? '' : `: ${event.error}`;
  return { ...at, seen: 'Failed', failure: engineFailure('NoResult', why, error) };
}

/** Builds the failure of a revoked task, as Celery stores it. */
function revocationOf({ error = 'revoked', worker }: AttemptEvent): Failure {
  const exc = { exc_type: 'TaskRevokedError', exc_message: [error], exc_module: 'celery.exceptions' };
  return { exc: stringifyJson(exc), traceback: nullText, worker };
}
