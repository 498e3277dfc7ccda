// Formats a task's exception for a Workflow's status. It truncates and sanitizes the message, or hides it if the
// Workflow must not reveal the data of its tasks.
import { truncateText } from '#core/base/truncate.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine, plainText } from '#core/base/plain-text.ts';
import { isEngineFailure, readFailure, type Failure, type ParsedError } from './failure.ts';

/** How much of an error is visible to those who may read a Workflow. */
export interface ErrorVisibility {
  /**
   * If true, only the type of an error is shown, because the message may contain what a user passed to the task.
   * Messages of the engine contain none of that, and are shown.
   */
  readonly areDiscreet?: boolean | undefined;
}

const hiddenMessage = 'the error message is not shown here; read it from the result store';

/**
 * Returns an exception as status shows it: truncated, and without control characters that would affect a terminal. The
 * stored exception, and the one that errbacks get, stay as raised.
 */
export function displayError(
  failure: Failure,
  visibility: ErrorVisibility = {},
): Pick<ParsedError, 'type' | 'message'> {
  const error = readFailure(failure);
  const visibleMessage = visibleMessageOf(failure, error, visibility);
  const message =
    visibleMessage === undefined ? hiddenMessage : truncateText(plainText(visibleMessage), limits.shownErrorCharacters);
  return { type: typeOf(error), message };
}

/** Like `displayError`, but with type and message in one string. */
export function displayErrorText(failure: Failure, visibility: ErrorVisibility = {}): string {
  const error = readFailure(failure);
  const visibleMessage = visibleMessageOf(failure, error, visibility);
  if (visibleMessage === undefined) return truncateText(typeOf(error), limits.shownErrorCharacters);
  return truncateText(
    plainText(visibleMessage === '' ? error.type : `${error.type}: ${visibleMessage}`),
    limits.shownErrorCharacters,
  );
}

function typeOf({ type }: ParsedError): string {
  return truncateText(plainLine(type), limits.classNameCharacters);
}

/** Returns undefined if readers of the Workflow must not see the message. */
function visibleMessageOf(
  failure: Failure,
  error: ParsedError,
  { areDiscreet = false }: ErrorVisibility,
): string | undefined {
  if (!areDiscreet) return readableMessageOf(error);
  return isEngineFailure(failure) ? (error.own ?? error.message) : undefined;
}

/** Python's error for an array, a NumPy scalar, a tensor or a frame in a result. */
const arrayTypeError = /type (ndarray|memmap|bytearray|Tensor|DataFrame|Series|bool_?|u?int\d+|float\d+) is not JSON/;
const arrayAdvice =
  "only a Workflow's step in a WorkerPool can return it; elsewhere, convert it, or call " + "kombu's register_type";

/**
 * Celery ends the message of MaxRetriesExceededError with the task's arguments (celery/app/task.py, `retry`), and a
 * ChordError quotes that message. Those who read the status may not be allowed to read the arguments.
 */
const argumentsOfRetry = /(Can\\?'t retry \S+\[.*?\]) args:.*/s;

/** For a time limit, Celery's message is only the number of seconds (celery/worker/request.py, `on_timeout`). */
function readableMessageOf({ type, module, message }: ParsedError): string {
  if (type === 'EncodeError' && arrayTypeError.test(message)) return `${message}; ${arrayAdvice}`;
  const isSeconds = module === 'billiard.exceptions' && type === 'TimeLimitExceeded' && /^\d+(\.\d+)?$/.test(message);
  if (isSeconds) return `the task ran longer than its time limit of ${message} s, and was terminated`;
  return message.replace(argumentsOfRetry, '$1');
}
