import type { AttemptNote, AttemptState } from '#core/attempts/attempt-note.ts';
import { stringifyJson, nullText } from '#core/base/json-text.ts';
import { engineFailure, type Failure } from '../state/failure.ts';
import type { Observation } from './observation.ts';

type At = Pick<Observation, 'step' | 'member' | 'attempt'>;

const withoutResult: Partial<Record<AttemptState, string>> = {
  Ignored: 'the task raised Ignore, and so it stored no result',
  Rejected: 'the task raised Reject, and so it stored no result',
  Broken: 'a task of its replacement failed, and Celery stored no result for the step',
  Unstored: 'the task has ended, and its worker stores no result for it (ignore_result or task_ignore_result)',
};

/** Whether the attempt goes on, whatever queues and other workers say: its holder runs it, or has replaced it. */
export function goesOn(note: AttemptNote | undefined): boolean {
  return note?.attempt === 'Begun' || note?.attempt === 'Replaced';
}

/** Whether the attempt is over although it may have no result. If it has one, that counts instead of the note. */
export function endsStep(note: AttemptNote | undefined): boolean {
  return note !== undefined && (note.attempt === 'Stopped' || note.attempt in withoutResult);
}

/** What the note of a worker says about a step. Undefined where a result says more. */
export function observeNote({ step, member, attempt }: At, note: AttemptNote): Observation | undefined {
  const at = { step, member, attempt, worker: note.worker };
  if (goesOn(note)) return { ...at, seen: 'Started' };
  if (note.attempt === 'Retrying') return { ...at, seen: 'Retrying' };
  if (note.attempt === 'Stopped') return { ...at, seen: 'Revoked', failure: revocationOf(note) };
  const why = withoutResult[note.attempt];
  if (why === undefined) return undefined;
  const error = note.error === undefined ? '' : `: ${note.error}`;
  return { ...at, seen: 'Failed', failure: engineFailure('NoResult', why, error) };
}

/** As Celery stores it. */
function revocationOf({ error = 'revoked', worker }: AttemptNote): Failure {
  const exc = { exc_type: 'TaskRevokedError', exc_message: [error], exc_module: 'celery.exceptions' };
  return { exc: stringifyJson(exc), traceback: nullText, worker };
}
