// The failure of a step, in Celery's exception format: how a run encodes, truncates and parses it, and how the engine
// creates failures of its own, such as ResultTooLarge.
import type { FailureType } from '#core/resources/reasons.ts';
import { truncateStart, truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { entries } from '#core/base/json-span.ts';
import { nullText, parseJson, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { strictJson } from '#core/base/python-json.ts';
import { factFields, type ErrorFacts } from '#core/celery/results/exception.ts';
import { messageFromTraceback } from '#core/celery/results/python-message.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { RetainedText } from './unfetched-texts.ts';

/** Why a step failed, in Celery's form: the parts of the exception, and its traceback. */
export interface Failure {
  /** `{"exc_type": …, "exc_message": …, "exc_module": …}` as the worker stored it. */
  readonly exc: JsonText;
  /** A JSON string or null. */
  readonly traceback: JsonText;
  /** The nodename of the worker on which it failed, if known. */
  readonly worker?: string | undefined;
}

/** The `exc_module` of failures that the engine reports. Celery puts the module of the exception's class there. */
const engineModule = 'arpeggio';

/** Longer tracebacks and exceptions are truncated, since only people read them. */
const maxRetainedLength = 16 * 1024;

/** Encodes a failure as the text that a run retains. */
export function encodeFailure(failure: Failure): JsonText {
  const { exc, traceback, worker } = cutFailure(failure);
  const where = worker === undefined ? '' : `,"worker":${stringifyJson(worker)}`;
  return `{"exc":${exc},"traceback":${traceback}${where}}` as JsonText;
}

/** Shortens a failure for a run that has very many, by dropping the traceback and the names of base classes. */
export function briefFailure({ exc, worker }: Failure): Failure {
  const { bases: _derivedFrom, ...error } = shortened(exc);
  return cutFailure({ exc: excOf(error), traceback: nullText, worker });
}

/** Truncates the long texts of a failure to the size that a run retains. */
export function cutFailure({ exc, traceback, worker }: Failure): Failure {
  return {
    ...(worker === undefined ? {} : { worker: truncateText(worker, limits.nodenameCharacters) }),
    exc: exc.length > maxRetainedLength ? excOf(shortened(exc)) : exc,
    traceback: traceback.length > maxRetainedLength ? cut(traceback) : traceback,
  };
}

/** Slices the text without parsing it: it may contain Python's `NaN`, and numbers must stay as written. */
export function decodeFailure(retained: RetainedText | undefined): Failure {
  const parts = typeof retained === 'string' ? entries(retained) : undefined;
  const exc = parts?.get('exc') ?? engineError('Unknown', 'the details of the failure were not stored');
  const worker = decodeString(parts?.get('worker'));
  return { exc, traceback: parts?.get('traceback') ?? nullText, ...defined({ worker }) };
}

/**
 * Creates a failure that the engine itself reports, in the form of Celery's exceptions. `quoted` is the part of the
 * message that quotes the task's own error. It is tracked separately, because not everybody who may read the rest may
 * read it.
 */
export function engineFailure(type: FailureType | 'Cancelled', own: string, quoted = ''): Failure {
  return { exc: engineError(type, own + quoted, quoted === '' ? undefined : own), traceback: nullText };
}

export function withFacts(failure: Failure, facts: ErrorFacts): Failure {
  return { ...failure, exc: excOf({ ...readError(failure.exc), ...facts }) };
}

/** Whether the engine reported this failure. Then no worker stored it under the task's id. */
export function isEngineFailure(failure: Failure): boolean {
  const value = parseOrText(failure.exc);
  return value !== null && typeof value === 'object' && 'exc_module' in value && value.exc_module === engineModule;
}

function engineError(type: string, message: string, own?: string): JsonText {
  return excOf({ type, module: engineModule, message, ...defined({ own }) });
}

function excOf({ type, module, message, bases, own, raised, ...facts }: ParsedError): JsonText {
  // Undefined fields are left out.
  const added = { exc_bases: bases, exc_own: own, exc_raised: raised, ...factFields(facts) };
  return stringifyJson({ exc_type: type, exc_message: [message], exc_module: module, ...added });
}

/** Limits the size of every part, because a class may have any name, and any number of base classes. */
function shortened(exc: JsonText): ParsedError {
  const { bases, own, raised, retryAfterMs, forbiddenBy, missingValue, ...error } = readError(exc);
  return {
    ...shortenedParts(error),
    ...defined({
      bases: bases?.slice(0, 16).map(shortenedName),
      own: own && truncateText(own, limits.shownErrorCharacters),
      raised: raised && shortenedParts(raised),
      retryAfterMs,
      forbiddenBy,
      missingValue: missingValue && truncateText(missingValue, limits.shownErrorCharacters),
    }),
  };
}

function shortenedParts({ type, module, message }: ErrorParts): ErrorParts {
  const text = truncateText(message, limits.shownErrorCharacters);
  return { type: shortenedName(type), module: shortenedName(module), message: text };
}

function shortenedName(name: string): string {
  return truncateText(name, limits.classNameCharacters);
}

function cut(traceback: JsonText): JsonText {
  const text = parseJson(traceback);
  if (typeof text !== 'string') return nullText;
  // JavaScript names the error at the beginning of a traceback, Python at the end.
  return stringifyJson(
    `${truncateText(text, maxRetainedLength / 4)}\n… cut …\n${truncateStart(text, maxRetainedLength / 4)}`,
  );
}

export interface ErrorParts {
  readonly type: string;
  /** The module of the exception's class. Empty if not known. */
  readonly module: string;
  readonly message: string;
}

export interface ParsedError extends ErrorParts, ErrorFacts {
  /** What the task raised, if that could not be pickled, and so Celery has stored another exception. */
  readonly raised?: ErrorParts;
  /** The names of its base classes, if the worker sent them. */
  readonly bases?: readonly string[];
  /** The message without the parts of a task's error that the engine quotes in it. */
  readonly own?: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** Reads an exception as Celery stored it. Old versions of Celery store the message as a string. */
export function readError(exc: JsonText): ParsedError {
  const value = parseOrText(exc);
  if (value === null || typeof value !== 'object') return { type: 'Error', module: '', message: String(value) };
  const { exc_type: type, exc_module: module, exc_message: message, exc_bases: bases, exc_own: own } = value as Fields;
  const parts: readonly unknown[] = Array.isArray(message) ? message : message === undefined ? [] : [message];
  const text = parts.map((part) => (typeof part === 'string' ? part : stringifyJson(part))).join(', ');
  return {
    type: typeof type === 'string' ? type : 'Error',
    module: typeof module === 'string' ? module : '',
    message: text,
    ...(Array.isArray(bases) ? { bases: bases.filter((each) => typeof each === 'string') } : {}),
    ...(typeof own === 'string' ? { own } : {}),
    ...raisedIn(value as Fields),
    ...factsIn(value as Fields),
  };
}

function factsIn({ exc_retry_after_ms: ms, exc_forbidden_by: by, exc_missing_value: url }: Fields): ErrorFacts {
  return {
    ...(typeof ms === 'number' && ms > 0 && { retryAfterMs: ms }),
    ...((by === 'onLost' || by === 'app') && { forbiddenBy: by }),
    ...(typeof url === 'string' && { missingValue: url }),
  };
}

export function factsOf({ exc }: Failure): ErrorFacts {
  const error = readError(exc);
  return { ...factsInWording(error), ...error };
}

/**
 * Workers of 0.11.0 and earlier state these facts only in the message. Their results, up to format 11, may still wait in
 * Redis, so this reader stays as long as that format.
 */
function factsInWording({ type, message }: ErrorParts): ErrorFacts {
  if (message.includes('retry.onLost is Fail')) return { forbiddenBy: 'onLost' };
  if (message.includes('because acks_late or reject_on_worker_lost is False')) return { forbiddenBy: 'app' };
  const missing =
    type === 'ValueUnavailable' && / is in (\S+), and .*(?:not there any more|changed there)/.exec(message);
  return missing ? defined({ missingValue: missing[1] }) : {};
}

function raisedIn({ exc_raised: raised }: Fields): Pick<ParsedError, 'raised'> {
  const { type, module, message } = (raised ?? {}) as Fields;
  const isValid = typeof type === 'string' && typeof module === 'string' && typeof message === 'string';
  return isValid ? { raised: { type, module, message } } : {};
}

/**
 * Like `readError`, but returns what the task raised, and prefers the message that Python printed in the traceback. The
 * class that Celery stored in its place counts as a base class.
 */
export function readFailure({ exc, traceback }: Failure): ParsedError {
  const error = readError(exc);
  if (error.raised !== undefined)
    return { ...error.raised, bases: [`${error.module}.${error.type}`, ...(error.bases ?? [])] };
  const text = parseOrText(traceback);
  const message = typeof text === 'string' ? messageFromTraceback(text, error.type) : undefined;
  return message === undefined ? error : { ...error, message };
}

function parseOrText(text: JsonText): unknown {
  try {
    return parseJson(strictJson(text));
  } catch {
    return text;
  }
}
