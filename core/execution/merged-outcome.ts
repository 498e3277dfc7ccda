import { elements, entries } from '../base/json-span.ts';
import { nullText, type JsonText } from '../base/json-text.ts';
import { isPythonJson } from '../base/python-json.ts';
import { isLongerThan } from '../base/utf8-length.ts';
import { decodeBytes, encodeBytes } from '../celery/base64.ts';
import { celeryException, encodeException, type CeleryException } from '../celery/exception.ts';
import { mergedHeader, MOST_MERGED_RESULT_BYTES, unsharedAdvice } from '../celery/merged-call.ts';
import type { ResultMeta } from '../celery/result-meta.ts';
import { decodeString } from '../celery/signature.ts';
import type { TaskMessage } from '../celery/task-message.ts';
import type { EndOutcome } from './outcome.ts';

/** How a survivor has ended, for the calls that were merged into it. */
export interface MergedOutcome {
  /** The id of the survivor. */
  readonly into: string;
  readonly status: 'SUCCESS' | 'FAILURE' | 'IGNORED';
  readonly resultText: JsonText;
  readonly traceback: string | null;
  /** In place of the text. */
  readonly binary?: Uint8Array;
  readonly storedState?: string;
  /** The failure stands for an outcome that cannot be shared: see `end-unique.lua`. */
  readonly isUnshared?: true;
}

/** A message that ends as its survivor has. */
export interface MergedEnd {
  readonly mergedInto: string;
  readonly outcome: EndOutcome & { readonly kind: 'Succeeded' | 'Failed' | 'Ignored' | 'Revoked' };
}

/**
 * What a survivor that has ended for good leaves to its merged calls. `ended` comes from `settle`. Undefined if it has
 * not done its work, so that one of them has to run.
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
  if (ended?.status !== 'FAILURE' || hasNotBegun(outcome)) return undefined;
  const reason = whyUnshared(outcome);
  return reason === undefined ? failureOf(into, ended) : unshared(into, reason);
}

export function failureOf(into: string, { resultText, traceback = null }: ResultMeta): MergedOutcome {
  return { into, status: 'FAILURE', resultText, traceback };
}

/** A reference leads into the folder of the survivor's run, which others may not read and which goes with that run. */
function successOf(into: string, outcome: EndOutcome & { readonly kind: 'Succeeded' }): MergedOutcome {
  const { isReference, valueText, valueBytes: binary } = outcome;
  const success = { into, status: 'SUCCESS', resultText: nullText, traceback: null } as const;
  const tooLong = (): MergedOutcome => unshared(into, `it has more than ${MOST_MERGED_RESULT_BYTES / 2 ** 20} MiB`);
  if (binary !== undefined) return binary.length > MOST_MERGED_RESULT_BYTES ? tooLong() : { ...success, binary };
  const resultText = isReference === true ? valueText : outcome.resultText;
  if (resultText === undefined || isLongerThan(resultText, MOST_MERGED_RESULT_BYTES)) return tooLong();
  return { ...success, resultText };
}

/** Such a failure is about the survivor's message or its worker, and says nothing about an equal call. */
function hasNotBegun(outcome: EndOutcome): boolean {
  return (
    outcome.kind === 'NotRegistered' || (outcome.kind === 'Failed' && outcome.exception.type === 'ValueUnavailable')
  );
}

/** For a failure that says nothing about an equal call either, although the work is done or will be. */
function whyUnshared(outcome: EndOutcome): string | undefined {
  if (outcome.kind === 'Poisonous' && outcome.isTriedElsewhere === true) return 'it is tried again on other workers';
  return outcome.kind === 'Failed' && outcome.exception.type === 'ValueNotStored' ? 'it was not stored' : undefined;
}

function unshared(into: string, reason: string): MergedOutcome {
  const text = `this call was merged into the task ${into}, whose outcome cannot be shared: ${reason}. ${unsharedAdvice}`;
  const resultText = encodeException(notShared(text));
  return { into, status: 'FAILURE', resultText, traceback: null, isUnshared: true };
}

/** Workflows that catch or retry `EncodeError`, as 0.4.0 named it, match its base. */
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

/** Undefined for a message that was not merged. One whose outcome cannot be read fails. */
export function mergedEndOf({ headers }: Pick<TaskMessage, 'headers'>): MergedEnd | undefined {
  const header = headers.get(mergedHeader);
  if (header === undefined || header === nullText) return undefined;
  const text = decodeString(header) ?? '';
  const fields = (isPythonJson(text) ? entries(text) : undefined) ?? new Map<string, JsonText>();
  const mergedInto = decodeString(fields.get('into')) ?? '';
  return { mergedInto, outcome: outcomeIn(fields) ?? unreadable(mergedInto) };
}

function outcomeIn(fields: ReadonlyMap<string, JsonText>): MergedEnd['outcome'] | undefined {
  const [status, resultText] = [decodeString(fields.get('status')), fields.get('result')];
  const [state, binary] = [decodeString(fields.get('storedState')), decodeString(fields.get('binary'))];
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
  const text = `this call was merged into the task ${into}, whose result is not JSON, which alone this worker reads: let the task return JSON, or remove its rule from unique`;
  return { kind: 'Failed', exception: notShared(text), traceback: null };
}
