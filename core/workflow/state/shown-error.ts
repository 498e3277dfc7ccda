// Formats a task's exception for a Workflow's status. It truncates and sanitizes the message, or hides it if the
// Workflow must not reveal the data of its tasks.
import { cutText } from '#core/base/cut-text.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine, plainText } from '#core/base/plain-text.ts';
import { isOfEngine, readFailure, type Failure, type ReadError } from './failure.ts';

/** How much of an error is visible to those who may read a Workflow. */
export interface ShownErrors {
  /**
   * If true, only the type of an error is shown, because the message may contain what a user passed to the task.
   * Messages of the engine contain none of that, and are shown.
   */
  readonly areDiscreet?: boolean | undefined;
}

const notShown = 'its message is not shown here; the result store has it';

/**
 * Returns an exception as status shows it: truncated, and without control characters that would affect a terminal. The
 * stored exception, and the one that errbacks get, stay as raised.
 */
export function shownError(failure: Failure, shown: ShownErrors = {}): Pick<ReadError, 'type' | 'message'> {
  const error = readFailure(failure);
  const words = wordsFor(failure, error, shown);
  const message = words === undefined ? notShown : cutText(plainText(words), limits.shownErrorCharacters);
  return { type: typeOf(error), message };
}

/** Like `displayError`, but with type and message in one string. */
export function shownErrorText(failure: Failure, shown: ShownErrors = {}): string {
  const error = readFailure(failure);
  const words = wordsFor(failure, error, shown);
  if (words === undefined) return cutText(typeOf(error), limits.shownErrorCharacters);
  return cutText(plainText(words === '' ? error.type : `${error.type}: ${words}`), limits.shownErrorCharacters);
}

function typeOf({ type }: ReadError): string {
  return cutText(plainLine(type), limits.classNameCharacters);
}

/** Returns undefined if readers of the Workflow must not see the message. */
function wordsFor(failure: Failure, error: ReadError, { areDiscreet = false }: ShownErrors): string | undefined {
  if (!areDiscreet) return inWords(error);
  return isOfEngine(failure) ? (error.own ?? error.message) : undefined;
}

/** For a time limit, Celery's message is only the number of seconds (celery/worker/request.py, `on_timeout`). */
function inWords({ type, module, message }: ReadError): string {
  const isSeconds = module === 'billiard.exceptions' && type === 'TimeLimitExceeded' && /^\d+(\.\d+)?$/.test(message);
  return isSeconds ? `it ran longer than its time limit of ${message} s, and was ended` : message;
}
