// Converts whatever a TypeScript task throws into an exception as Celery stores it, with a type, message, Python module
// and traceback.
import { defined } from '#core/base/defined.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import type { RaisedError } from '#core/tasks/execution/outcome.ts';
import { ValueUnavailable } from '../values/value-unavailable.ts';
import { httpFactsOf } from './http-error.ts';
import { isError } from './is-error.ts';
import { basesOf, rootCauseOf, messageOf, tracebackOf, thrownTypeOf } from './thrown.ts';

/**
 * JavaScript's own errors. They are reported as errors of `builtins`, Python's module for the errors of the language.
 */
const builtins: ReadonlySet<string> = new Set(['Error', 'TypeError', 'SyntaxError', 'RangeError', 'ReferenceError']);

/** Errors that Celery's workers raise as well, with the Python modules in which Celery's clients look for them. */
const modules: ReadonlyMap<string, string> = new Map([
  ['SoftTimeLimitExceeded', 'billiard.exceptions'],
  ['EncodeError', 'kombu.exceptions'],
  ['ValueUnavailable', 'arpeggio'],
  ['NoSuchField', 'arpeggio'],
]);

/** `module` is that of the task that threw the value. */
export function toRaisedError(thrown: unknown, module: string): RaisedError {
  const type = thrownTypeOf(thrown);
  return {
    exception: {
      type,
      messageText: stringifyJson([messageWithCause(thrown)]),
      module: builtins.has(type) ? 'builtins' : (modules.get(type) ?? module),
      bases: modules.has(type) ? [] : basesOf(thrown),
      ...httpFactsOf(thrown),
      ...(thrown instanceof ValueUnavailable && defined({ missingValue: thrown.missingValue })),
    },
    traceback: isError(thrown) ? tracebackOf(thrown) : null,
  };
}

/**
 * The message of an error, with its root cause unless the message already contains that. A message such as "fetch
 * failed" alone does not help anybody.
 */
function messageWithCause(thrown: unknown): string {
  const message = messageOf(thrown);
  const cause = rootCauseOf(thrown);
  const why = cause === undefined ? '' : messageOf(cause);
  if (cause === undefined || (why !== '' && message.includes(why))) return message;
  const type = thrownTypeOf(cause);
  const causeText = why === '' ? type : type === 'Error' ? why : `${type}: ${why}`;
  return `${message} (caused by ${causeText})`.trim();
}
