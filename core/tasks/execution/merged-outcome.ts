// Shares the outcome of a deduplicated (`unique`) call with its duplicates. The worker of the call that ran (the
// primary) encodes the outcome, and the workers of the duplicates decode it from `mergedHeader` instead of running the
// task.
import { elements, entries } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { isPythonJson } from '#core/base/python-json.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { decodeBytes, encodeBytes } from '#core/base/base64-bytes.ts';
import { celeryException, encodeException, type CeleryException } from '#core/celery/results/exception.ts';
import { mergedHeader, MAX_MERGED_RESULT_BYTES, unsharedAdvice } from '#core/celery/headers/merged-call.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { EndOutcome } from './outcome.ts';

/** How a primary call ended, for its duplicates. */
export interface MergedOutcome {
  /** The id of the primary. */
  readonly into: string;
  readonly status: 'SUCCESS' | 'FAILURE' | 'IGNORED';
  readonly resultText: JsonText;
  readonly traceback: string | null;
  /** A binary result, instead of `resultText`. */
  readonly binary?: Uint8Array;
  readonly storedState?: string;
  /** Set if the failure is a substitute for an outcome that cannot be shared. See `end-unique.lua`. */
  readonly isUnshared?: true;
}

/** The outcome that a duplicate takes over from its primary. */
export interface MergedEnd {
  readonly mergedInto: string;
  readonly outcome: EndOutcome & { readonly kind: 'Succeeded' | 'Failed' | 'Ignored' | 'Revoked' };
}

/**
 * The outcome that a finished primary passes to its duplicates. `ended` comes from `settle`. Undefined if the primary
 * has not done the work, so that one of the duplicates has to run.
 */
export function mergedOutcomeOf(
  into: string,
  outcome: EndOutcome,
  ended: ResultMeta | undefined,
): MergedOutcome | undefined {
  if (outcome.kind === 'Succeeded') return successOf(into, outcome);
  if (outcome.kind === 'Ignored') {
    const state = outcome.state && { storedState: outcome.state.status, resultText: outcome.state.resultText };
    return { into, status: 'IGNORED', resultText: nullText, traceback: null, ...state };
  }
  if (ended?.status !== 'FAILURE' || hasNotStarted(outcome)) return undefined;
  const reason = unshareableReason(outcome);
  return reason === undefined ? mergedFailureOf(into, ended) : unshared(into, reason);
}

export function mergedFailureOf(into: string, { resultText, traceback = null }: ResultMeta): MergedOutcome {
  return { into, status: 'FAILURE', resultText, traceback };
}

/**
 * Shares the value instead of a reference. A reference points into the folder of the primary's run, which others may
 * not read and which is deleted with that run.
 */
function successOf(into: string, outcome: EndOutcome & { readonly kind: 'Succeeded' }): MergedOutcome {
  const { isReference, valueText, valueBytes: binary } = outcome;
  const success = { into, status: 'SUCCESS', resultText: nullText, traceback: null } as const;
  const tooLong = (): MergedOutcome =>
    unshared(into, `the result is larger than ${MAX_MERGED_RESULT_BYTES / 2 ** 20} MiB`);
  if (binary !== undefined) return binary.length > MAX_MERGED_RESULT_BYTES ? tooLong() : { ...success, binary };
  const resultText = isReference === true ? valueText : outcome.resultText;
  if (resultText === undefined || isLongerThan(resultText, MAX_MERGED_RESULT_BYTES)) return tooLong();
  return { ...success, resultText };
}

/** Such a failure concerns only the primary's message or its worker, and says nothing about an equal call. */
function hasNotStarted(outcome: EndOutcome): boolean {
  return (
    outcome.kind === 'NotRegistered' || (outcome.kind === 'Failed' && outcome.exception.type === 'ValueUnavailable')
  );
}

/**
 * Why a failure does not apply to equal calls, although the work has been or will be done. Undefined if it does apply.
 */
function unshareableReason(outcome: EndOutcome): string | undefined {
  if (outcome.kind === 'Poisonous' && outcome.isTriedElsewhere === true)
    return 'that task is being retried on other workers';
  return outcome.kind === 'Failed' && outcome.exception.type === 'ValueNotStored'
    ? 'the result was not stored'
    : undefined;
}

function unshared(into: string, reason: string): MergedOutcome {
  const text =
    `this duplicate call was merged into the task ${into}, whose outcome cannot be shared: ${reason}. ` +
    unsharedAdvice;
  const resultText = encodeException(notShared(text));
  return { into, status: 'FAILURE', resultText, traceback: null, isUnshared: true };
}

/** `EncodeError` is a base class because Workflows of format 4 may catch or retry it by that name. */
function notShared(text: string): CeleryException {
  return { ...celeryException('OutcomeNotShared', text), bases: ['EncodeError'] };
}

/** The value of `mergedHeader`. */
export function encodeMergedOutcome({
  into,
  status,
  traceback,
  storedState,
  resultText,
  binary,
}: MergedOutcome): string {
  const value = binary === undefined ? `"result":${resultText}` : `"binary":"${encodeBytes(binary)}"`;
  return `${JSON.stringify({ into, status, traceback, storedState }).slice(0, -1)},${value}}`;
}

/** Undefined for a message that is not a duplicate. A duplicate whose outcome cannot be read fails. */
export function mergedEndOf({ headers }: Pick<TaskMessage, 'headers'>): MergedEnd | undefined {
  const header = headers.get(mergedHeader);
  if (header === undefined || header === nullText) return undefined;
  const text = decodeString(header) ?? '';
  const fields = (isPythonJson(text) ? entries(text) : undefined) ?? new Map<string, JsonText>();
  const mergedInto = decodeString(fields.get('into')) ?? '';
  return { mergedInto, outcome: outcomeIn(fields) ?? unreadable(mergedInto) };
}

function outcomeIn(fields: ReadonlyMap<string, JsonText>): MergedEnd['outcome'] | undefined {
  const status = decodeString(fields.get('status'));
  const resultText = fields.get('result');
  const state = decodeString(fields.get('storedState'));
  const binary = decodeString(fields.get('binary'));
  if (fields.get('isRevoked') === 'true') return { kind: 'Revoked', reason: 'revoked' };
  if (status === 'IGNORED')
    return { kind: 'Ignored', ...(state && resultText ? { state: { status: state, resultText } } : {}) };
  if (binary !== undefined) return binaryIn(binary);
  if (resultText === undefined) return undefined;
  if (status === 'SUCCESS') return { kind: 'Succeeded', resultText };
  const exception = exceptionIn(resultText);
  return exception && { kind: 'Failed', exception, traceback: decodeString(fields.get('traceback')) ?? null };
}

function binaryIn(base64: string): MergedEnd['outcome'] | undefined {
  const content = decodeBytes(base64);
  return content && { kind: 'Succeeded', resultText: nullText, binary: { content, items: undefined } };
}

function exceptionIn(text: JsonText): CeleryException | undefined {
  const fields = entries(text);
  const type = decodeString(fields?.get('exc_type'));
  if (fields === undefined || type === undefined) return undefined;
  const bases = elements(fields.get('exc_bases') ?? '') ?? [];
  return {
    type,
    messageText: fields.get('exc_message') ?? ('[]' as JsonText),
    module: decodeString(fields.get('exc_module')) ?? '',
    bases: bases.flatMap((each) => decodeString(each) ?? []),
  };
}

function unreadable(into: string): MergedEnd['outcome'] {
  const text =
    `this duplicate call was merged into the task ${into}, whose result is not JSON, and this worker reads only ` +
    'JSON: make the task return JSON, or remove its rule from unique';
  return { kind: 'Failed', exception: notShared(text), traceback: null };
}
