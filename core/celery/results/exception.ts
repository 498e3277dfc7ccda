// Builds and encodes exceptions in the form that Celery's result backend stores: `exc_type`, `exc_message` and
// `exc_module`.
import { jsonIn } from '../../base/json-fields.ts';
import { stringifyJson, type JsonText } from '../../base/json-text.ts';
import { parseKeepingNumbers } from '../../base/python-json.ts';
import { pythonRepr } from '../python-repr.ts';

/** What a worker tells the engine beside an exception. Celery ignores these fields. */
export interface ErrorFacts {
  /** The wait that its Retry-After asks for. */
  readonly retryAfterMs?: number;
  /** What forbids another run of a lost attempt: the step's `retry.onLost`, or the settings of the Celery app. */
  readonly forbiddenBy?: 'onLost' | 'app';
  /** The URL of a large value that is no longer in its store, or was changed there. */
  readonly missingValue?: string;
}

/** The stored fields for these facts. Those that are undefined are left out of JSON. */
export function factFields({ retryAfterMs, forbiddenBy, missingValue }: ErrorFacts): object {
  return { exc_retry_after_ms: retryAfterMs, exc_forbidden_by: forbiddenBy, exc_missing_value: missingValue };
}

/** An exception as Celery stores it. Its names are only data, and are never resolved to code. */
export interface CeleryException extends ErrorFacts {
  readonly type: string;
  /** The exception's arguments, as the JSON text of an array. */
  readonly messageText: JsonText;
  readonly module: string;
  /** Names of the base classes, where the worker knows them. Celery has no such field, and ignores it. */
  readonly bases?: readonly string[];
  /** The HTTP status of the response that caused it. It is not stored. */
  readonly status?: number;
}

/** The Python module of each exception that Celery itself raises, and of Arpeggio's own. */
const modules = {
  NotRegistered: 'celery.exceptions',
  MaxRetriesExceededError: 'celery.exceptions',
  TaskRevokedError: 'celery.exceptions',
  ChordError: 'celery.exceptions',
  Reject: 'celery.exceptions',
  SoftTimeLimitExceeded: 'billiard.exceptions',
  TimeLimitExceeded: 'billiard.exceptions',
  WorkerLostError: 'billiard.exceptions',
  EncodeError: 'kombu.exceptions',
  // Not one of Celery's: it must differ from WorkerLostError, because a task that kills its workers must not be
  // retried.
  PoisonMessage: 'arpeggio',
  OutcomeNotShared: 'arpeggio',
  ValueNotStored: 'arpeggio',
  ValueUnavailable: 'arpeggio',
} as const;

export type CeleryExceptionName = keyof typeof modules;

/** One of Celery's own exceptions with these arguments. */
export function celeryException(type: CeleryExceptionName, ...args: readonly unknown[]): CeleryException {
  return { type, messageText: stringifyJson(args), module: modules[type] };
}

/** Always writes Celery's three keys: Python clients raise an error when a failure lacks `exc_type`. */
export function encodeException({ type, messageText, module, bases = [], ...facts }: CeleryException): JsonText {
  const added = JSON.stringify({ exc_bases: bases.length === 0 ? undefined : bases, ...factFields(facts) });
  const standardFields = `"exc_type":${JSON.stringify(type)},"exc_message":${messageText},"exc_module":${JSON.stringify(module)}`;
  return `{${standardFields}${added === '{}' ? '}' : `,${added.slice(1)}`}` as JsonText;
}

/** Formats an exception as Python does, `Boom('kaput', 42)`. Celery quotes an exception within another in this form. */
export function exceptionRepr({ type, messageText }: CeleryException): string {
  const args = jsonIn(messageText, parseKeepingNumbers);
  const list: readonly unknown[] = Array.isArray(args) ? args : args === undefined ? [] : [args];
  return `${type}(${list.map(pythonRepr).join(', ')})`;
}
