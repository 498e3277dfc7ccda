import { elements, entries } from '../base/json-span.ts';
import { nullText, type JsonText } from '../base/json-text.ts';
import { isPythonJson } from '../base/python-json.ts';
import { isLongerThan } from '../base/utf8-length.ts';
import { celeryException, type CeleryException } from '../celery/exception.ts';
import { mergedHeader, MOST_MERGED_RESULT_BYTES } from '../celery/merged-call.ts';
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
}

/** A message that ends as its survivor has. */
export interface MergedEnd {
  readonly mergedInto: string;
  readonly outcome: EndOutcome & { readonly kind: 'Succeeded' | 'Failed' | 'Ignored' };
}

/**
 * What a survivor that has ended for good leaves to its merged calls. `ended` comes from `settle`. Undefined if it leaves
 * nothing that they could use, so that one of them has to run.
 */
export function mergedOutcomeOf(
  into: string,
  outcome: EndOutcome,
  ended: ResultMeta | undefined,
): MergedOutcome | undefined {
  if (outcome.kind === 'Ignored') return { into, status: 'IGNORED', resultText: nullText, traceback: null };
  if (outcome.kind === 'Succeeded') {
    // A reference leads into the folder of the survivor's run, which others may not read and which goes with that run.
    const resultText = outcome.isReference === true ? outcome.valueText : outcome.resultText;
    if (resultText === undefined || isLongerThan(resultText, MOST_MERGED_RESULT_BYTES)) return undefined;
    return { into, status: 'SUCCESS', resultText, traceback: null };
  }
  if (ended?.status !== 'FAILURE' || isOfItsOwn(outcome)) return undefined;
  return { into, status: 'FAILURE', resultText: ended.resultText, traceback: ended.traceback ?? null };
}

/** Whether a failure is about the survivor's message, its worker or its run, and says nothing about an equal call. */
function isOfItsOwn(outcome: EndOutcome): boolean {
  if (outcome.kind === 'Poisonous') return outcome.isTriedElsewhere === true;
  if (outcome.kind === 'Failed') return ['ValueNotStored', 'ValueUnavailable'].includes(outcome.exception.type);
  return outcome.kind === 'NotRegistered';
}

/** The value of `mergedHeader`. */
export function encodeMergedOutcome({ into, status, resultText, traceback }: MergedOutcome): string {
  const rest = `"result":${resultText},"traceback":${JSON.stringify(traceback)}`;
  return `{"into":${JSON.stringify(into)},"status":"${status}",${rest}}`;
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
  if (status === 'IGNORED') return { kind: 'Ignored' };
  if (resultText === undefined) return undefined;
  if (status === 'SUCCESS') return { kind: 'Succeeded', resultText };
  const exception = status === 'FAILURE' ? exceptionIn(resultText) : undefined;
  return exception && { kind: 'Failed', exception, traceback: decodeString(fields.get('traceback')) ?? null };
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
  return { kind: 'Failed', exception: celeryException('EncodeError', text), traceback: null };
}
