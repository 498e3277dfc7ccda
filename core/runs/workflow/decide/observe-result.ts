// Translates an entry of Celery's result backend into an observation for the engine. The run, step and attempt are
// decoded from the task id.
import { defined } from '#core/base/defined.ts';
import { entries } from '#core/base/json-span.ts';
import { decodeTaskId, type TaskIdFields } from '#core/base/task-id.ts';
import { nullText, stringifyJson } from '#core/base/json-text.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import { isLongerThan, utf8Length } from '#core/base/utf8-length.ts';
import { bytesLeftOut } from '#core/celery/values/inline-value.ts';
import { largeListsTask, largeValuesTask, toRunStateText } from '#core/celery/values/large-value.ts';
import type { StoredResult } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import { briefFailure, cutFailure, engineFailure, readFailure, type Failure } from '../state/failure.ts';
import type { Observation, Report } from './observation.ts';

/** An observation, with the run and round to which its task id belongs. */
export interface ObservedResult {
  readonly run48: string;
  readonly round: number;
  readonly observation: Observation;
}

/** The exceptions with which Celery reports that a task's process died (billiard/exceptions.py, 4.3). */
export const workerLostExceptions: ReadonlySet<string> = new Set(['WorkerLostError', 'Terminated']);

/**
 * Returns undefined for a task id that the engine did not create, for a message that only carries an errback to a
 * Celery worker, and for a state that changes nothing. If a result exceeds `resultBytes`, the observation has only its
 * length. A failure is truncated to the size that a run retains.
 */
export function observeResult(
  id: string,
  stored: StoredResult,
  payloadLimits: Pick<PayloadLimits, 'resultBytes'>,
): ObservedResult | undefined {
  const fields = decodeTaskId(id);
  if (fields === undefined || fields.kind === 'Carrier' || fields.kind === 'Record') return undefined;
  const observation = fields.kind === 'Note' ? withoutResult(fields) : observationOf(fields, stored, payloadLimits);
  return observation === undefined ? undefined : { run48: fields.run48, round: fields.round, observation };
}

/** Turns a stored result that can never be decoded into a failure. The task did run, so it does not run again. */
export function observeUnreadable(id: string, why: string): ObservedResult | undefined {
  const fields = decodeTaskId(id);
  if (fields?.kind !== 'Message') return undefined;
  const { step, member, attempt, run48, round } = fields;
  const failure = engineFailure('ResultUnreadable', why);
  return { run48, round, observation: { step, member, attempt, seen: 'Failed', failure } };
}

/**
 * Arpeggio's own workers store a marker (id kind `Note`) when a task leaves no result. The task then fails with
 * `NoResult`.
 */
function withoutResult({ step, member, attempt }: TaskIdFields): Observation {
  const failure = engineFailure('NoResult', 'the task raised Ignore, and so it stored no result');
  return { step, member, attempt, seen: 'Failed', failure };
}

function observationOf(
  fields: TaskIdFields,
  stored: StoredResult,
  { resultBytes }: Pick<PayloadLimits, 'resultBytes'>,
): Observation | undefined {
  const at = attemptFieldsOf(fields, workerOf(stored));
  switch (stored.status) {
    case 'SUCCESS': {
      const bytes = excessiveSizeOf(stored, resultBytes);
      return bytes === undefined
        ? { ...at, seen: 'Succeeded', ...successOf(stored) }
        : { ...at, seen: 'TooLarge', bytes };
    }
    case 'FAILURE':
      return {
        ...at,
        seen: workerLostExceptions.has(stored.excType ?? '') ? 'Lost' : 'Failed',
        failure: failureOf(stored),
      };
    case 'REVOKED':
      return { ...at, seen: 'Revoked', failure: failureOf(stored) };
    case 'RETRY':
      return { ...at, seen: 'Retrying', ...retryErrorOf(stored) };
    case 'STARTED':
      return { ...at, seen: 'Started' };
    default:
      return customState.test(stored.status) ? { ...at, seen: 'Reported', report: reportOf(stored) } : undefined;
  }
}

function excessiveSizeOf({ resultText, isReference }: StoredResult, resultBytes: number): number | undefined {
  if (isLongerThan(resultText, resultBytes)) return utf8Length(resultText);
  return isReference ? bytesLeftOut(resultText) : undefined;
}

function attemptFieldsOf({ step, member, attempt }: TaskIdFields, worker: string | undefined) {
  return worker === undefined ? { step, member, attempt } : { step, member, attempt, worker };
}

function successOf({ resultText, isReference, cleared, addedText }: StoredResult) {
  const result = toRunStateText(resultText, isReference);
  if (cleared === undefined && addedText === undefined) return { result };
  return {
    result,
    ...defined({ cleared, added: addedText === undefined ? undefined : toRunStateText(addedText, false) }),
  };
}

/** The names of custom states that status can show. Other states are ignored. */
const customState = /^[A-Z][A-Za-z_]{0,63}$/;

/** Extracts only the progress, by the names in Celery's documentation: `current` or `done`, and `total`. */
function reportOf({ status, resultText }: StoredResult): Report {
  const fields = resultText.length > maxReportLength ? undefined : entries(resultText);
  const done = countOf(fields?.get('current') ?? fields?.get('done'));
  const total = countOf(fields?.get('total'));
  return { state: status, ...(done === undefined ? {} : { done }), ...(total === undefined ? {} : { total }) };
}

const maxReportLength = 64 * 1024;

function countOf(text: string | undefined): number | undefined {
  const value = Number(text ?? 'none');
  return Number.isFinite(value) && value >= 0 ? value : undefined;
}

function failureOf(stored: StoredResult): Failure {
  const unknown = stored.excType === 'NotRegistered' ? (stored.excMessageText ?? '') : '';
  if (unknown.includes(largeValuesTask)) return engineFailure('ValueUnavailable', largeValuesUnsupportedMessage);
  if (unknown.includes(largeListsTask)) return engineFailure('ValueUnavailable', longListsUnsupportedMessage);
  const traceback = stored.traceback === null ? nullText : stringifyJson(stored.traceback);
  return cutFailure({ exc: stored.resultText, traceback, worker: workerOf(stored) });
}

const largeValuesUnsupportedMessage =
  "the task's arguments include large values passed by reference, which only workers of a WorkerPool can read; " +
  'serve its queue with a WorkerPool, or keep those results below the size limit and any largeValues of their queue';

const longListsUnsupportedMessage =
  'the task receives an array, a tensor, a frame or a list that is too long for a message, or uses stream or binary, ' +
  'and its worker cannot read such values; serve its queue with a WorkerPool';

/**
 * Returns the worker that stored a result. With `STARTED`, every worker includes its name. Otherwise Arpeggio's workers
 * do so for everything but a success, and Celery's only with `result_extended`.
 */
export function workerOf({ status, worker, resultText }: StoredResult): string | undefined {
  return status === 'STARTED' ? (worker ?? decodeString(entries(resultText)?.get('hostname'))) : worker;
}

function retryErrorOf(stored: StoredResult): { readonly error?: Failure } {
  if (stored.resultText === 'null') return {};
  const error = briefFailure(failureOf(stored));
  return readFailure(error).type === 'Retry' ? {} : { error };
}
