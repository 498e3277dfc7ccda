// Encodes and decodes task results as Celery's Redis result backend stores them under `celery-task-meta-<id>`. The
// field order matches Celery's, so the state can be read from the first bytes without fetching the entire result.
import { defined } from '../../base/defined.ts';
import { stringOf } from '../../base/json-fields.ts';
import { quote, topLevelSpan } from '../../base/json-span.ts';
import { nullText, stringifyJson, type JsonText } from '../../base/json-text.ts';
import { isPythonJson, parseKeepingNumbers, parsePythonJson } from '../../base/python-json.ts';
import { ok, type Result } from '../../base/result.ts';
import { malformed, type DecodeError } from '../decode-error.ts';
import { addedField, clearedField, decodeCleared, type Clearable } from '../headers/continuation-placeholders.ts';
import { copyMark } from './result-copy.ts';
import { mergedIntoField } from '../headers/running-primary.ts';
import { markInlineValues } from '../values/inline-value.ts';
import { splitPreview, withPreview } from '../values/large-value.ts';
import { previewField } from '../values/preview.ts';

/** The prefix that Celery's Redis backend puts before a task's id, both for the key and for the pub/sub channel. */
export const resultKeyPrefix = 'celery-task-meta-';

const useJsonAdvice = "set result_serializer='json' in the worker's Celery app";

/** Formats other than JSON in which a result may be stored, recognized by how they begin. The first match counts. */
const formats: readonly { readonly begins: RegExp; readonly says: (found: RegExpExecArray) => string }[] = [
  {
    begins: /^\0celery-compressed\0([^\0]*)/,
    says: ([, type = '']) =>
      `compressed as ${type}, and cannot be decompressed: set result_compression to gzip, bzip2, lzma, brotli ` +
      `or zstd, or disable it, in the worker's Celery app`,
  },
  // Pickle protocol 2 and later. A msgpack map can begin with the same byte only if it is empty.
  { begins: /^\x80[\x02-\x05]/, says: () => `written as pickle: ${useJsonAdvice}` },
  { begins: /^[\x80-\x8f\xde\xdf]/, says: () => `written as msgpack: ${useJsonAdvice}` },
  { begins: /^[a-z_]+:(?: |\n)/, says: () => `written as YAML: ${useJsonAdvice}` },
  { begins: /^\s*\{/, says: () => 'not a Celery result: it is invalid JSON, or has no status field' },
];

/** A state as stored. Tasks can set states of their own, such as `PROGRESS`; `PENDING` is never stored. */
export type TaskStatus = string;

/** Final states. */
export const readyStatuses: ReadonlySet<TaskStatus> = new Set(['SUCCESS', 'FAILURE', 'REVOKED']);

/** States whose `result` is an exception. */
const exceptionStatuses: ReadonlySet<TaskStatus> = new Set(['FAILURE', 'RETRY', 'REVOKED']);

/** A result to be stored. */
export interface ResultMeta {
  readonly id: string;
  readonly status: TaskStatus;
  /** The value, the three fields of an exception, or the meta of a state that the task set itself. */
  readonly resultText: JsonText;
  readonly traceback?: string | null;
  /** Result tuples of the tasks that this task published; null when the result is not written by a task. */
  readonly children?: readonly JsonText[] | null;
  /** ISO 8601 with offset; null for a state that is not final. */
  readonly dateDone: string | null;
  readonly groupId?: string | null;
  readonly parentId?: string | null;
  /**
   * The worker's nodename, as Celery stores it with `result_extended`. Our worker leaves it out of a SUCCESS, unless
   * the message asks for it.
   */
  readonly worker?: string | undefined;
  /** The task's name, as Celery stores it with `result_extended`. */
  readonly name?: string;
  /** The result is a reference to a large value (`large-value.ts`), or has inline values (`inline-value.ts`). */
  readonly isReference?: boolean | undefined;
  /** The id of the primary call, if this task was merged into one as a duplicate. */
  readonly mergedInto?: string | undefined;
  /** Set for a copy, which the engine must not mistake for the task's own result (`result-copy.ts`). */
  readonly isCopy?: boolean;
  /** It must not replace a stored FAILURE or REVOKED. */
  readonly keepsEnd?: boolean;
}

/** Encodes a result with Celery's field order, so that a reader can take the state from the first 32 bytes. */
export function encodeResultMeta(meta: ResultMeta): string {
  const children = meta.children === null ? 'null' : `[${(meta.children ?? []).join(', ')}]`;
  const group = optionalField('group_id', meta.groupId);
  const parent = optionalField('parent_id', meta.parentId);
  const worker = optionalField('worker', meta.worker);
  const merged = optionalField(mergedIntoField, meta.mergedInto);
  const { resultText, reference } =
    meta.isReference === true ? referenceFields(meta) : { resultText: meta.resultText, reference: '' };
  return (
    `{"status": ${quote(meta.status)}, "result": ${resultText}, ` +
    `"traceback": ${meta.traceback == null ? 'null' : JSON.stringify(meta.traceback)}, "children": ${children}, ` +
    `"date_done": ${meta.dateDone === null ? 'null' : quote(meta.dateDone)}, ` +
    optionalField('name', meta.name) +
    `${group}${parent}${worker}${merged}${reference}"task_id": ${quote(meta.id)}${meta.isCopy === true ? copyMark : '}'}`
  );
}

/** The preview of a reference is stored in a field of its own, because older operators read only a bare reference. */
function referenceFields({ resultText }: ResultMeta): { readonly resultText: JsonText; readonly reference: string } {
  const { bare, preview } = splitPreview(resultText);
  const previewText = preview === undefined ? '' : `"${previewField}": ${preview}, `;
  return { resultText: bare, reference: `"arpeggio_value": "reference", ${previewText}` };
}

function optionalField(name: string, value: string | null | undefined): string {
  return value == null ? '' : `"${name}": ${quote(value)}, `;
}

/** A result as read from the store. */
export interface StoredResult {
  readonly id: string | undefined;
  readonly status: TaskStatus;
  /** The text of the value, with numbers as written. May contain Python's `NaN`. */
  readonly resultText: JsonText;
  /** The class of an exception. */
  readonly excType: string | undefined;
  readonly excModule: string | undefined;
  /**
   * The arguments of an exception, as the text of an array. Old writers store a bare string, which becomes an array of
   * one.
   */
  readonly excMessageText: JsonText | undefined;
  readonly traceback: string | null;
  readonly childrenText: JsonText;
  readonly dateDone: string | null;
  readonly groupId: string | null;
  readonly parentId: string | null;
  /** The nodename of the worker that stored the result, if it is stored. */
  readonly worker: string | undefined;
  /** As in `ResultMeta`. Text that only looks like a reference is a value. */
  readonly isReference: boolean;
  /** What the task cleared from, or added to, the launcher's placeholders for its chain, callbacks and chord. */
  readonly cleared?: readonly Clearable[];
  readonly addedText?: JsonText;
}

/** Reads a result that any Celery worker may have stored. Never throws. */
export function decodeResultMeta(text: string): Result<StoredResult, DecodeError> {
  const common = decodeCommonSuccess(text);
  return common === undefined ? decodeAnyResult(text) : ok(common);
}

/** The text with which both Celery's workers and Arpeggio's begin a SUCCESS. */
const successPrefix = '{"status": "SUCCESS", "result": ';

const afterValue = ', "traceback": null, "children": ';
/** No child, or the next task of a chain. */
const commonChildren = String.raw`(\[\]|\[\[\["[ !#-[\]-~]*", null\], null\]\])`;
/** A string without escapes, whose text is its value. */
const plain = String.raw`"([ !#-[\]-~]*)"`;
const commonSuffix = new RegExp(
  `${commonChildren}, "date_done": ${plain}, (?:"group_id": ${plain}, )?(?:"parent_id": ${plain}, )?"task_id": ${plain}\\}$`,
  'y',
);

/**
 * Fast path: reads a SUCCESS with only the standard fields, in the standard order, by slicing its text. Nearly all
 * results have this form, and parsing them would be the operator's largest cost per task. Undefined for any other text.
 */
function decodeCommonSuccess(text: string): StoredResult | undefined {
  const valueEnd = text.startsWith(successPrefix) ? text.lastIndexOf(afterValue) : -1;
  if (valueEnd === -1) return undefined;
  commonSuffix.lastIndex = valueEnd + afterValue.length;
  const end = commonSuffix.exec(text);
  const resultText = text.slice(successPrefix.length, valueEnd).trim() as JsonText;
  if (end === null || resultText.length !== valueEnd - successPrefix.length) return undefined;
  if (resultText !== 'null' && !isPythonJson(resultText)) return undefined;
  return {
    id: end[5],
    status: 'SUCCESS',
    resultText,
    excType: undefined,
    excModule: undefined,
    excMessageText: undefined,
    traceback: null,
    childrenText: end[1] as JsonText,
    dateDone: end[2] ?? null,
    groupId: end[3] ?? null,
    parentId: end[4] ?? null,
    worker: undefined,
    isReference: false,
  };
}

/** The worker of a merged call only stores the value that another worker has computed. */
function workerIn(meta: Record<string, unknown>): string | undefined {
  return meta['status'] === 'SUCCESS' && mergedIntoField in meta ? undefined : stringOf(meta['worker']);
}

function decodeAnyResult(text: string): Result<StoredResult, DecodeError> {
  let meta: Record<string, unknown>;
  try {
    meta = parsePythonJson(text) as Record<string, unknown>;
  } catch {
    return malformed('MalformedResult', explainUnreadableResult(text));
  }
  if (typeof meta !== 'object' || (meta as unknown) === null || typeof meta['status'] !== 'string') {
    return malformed('MalformedResult', explainUnreadableResult(text));
  }
  const status = meta['status'];
  return ok({
    id: stringOf(meta['task_id']),
    status,
    ...valueOf(text, meta),
    ...exceptionOf(status, text, meta['result']),
    traceback: stringOf(meta['traceback']) ?? null,
    childrenText: spanText(text, 'children'),
    dateDone: stringOf(meta['date_done']) ?? null,
    groupId: stringOf(meta['group_id']) ?? null,
    parentId: stringOf(meta['parent_id']) ?? null,
    worker: workerIn(meta),
    ...defined({
      cleared: decodeCleared(meta[clearedField]),
      addedText: Array.isArray(meta[addedField]) ? spanText(text, addedField) : undefined,
    }),
  });
}

function valueOf(
  text: string,
  meta: Readonly<Record<string, unknown>>,
): Pick<StoredResult, 'resultText' | 'isReference'> {
  const isReference = meta['arpeggio_value'] === 'reference';
  const preview = isReference && previewField in meta ? spanText(text, previewField) : undefined;
  const result = spanText(text, 'result');
  return { resultText: isReference ? withPreview(markInlineValues(result), preview) : result, isReference };
}

const statusPrefix = /^\{\s*"status":\s*"([^"\\]*)"/;

/**
 * Reads the state from the first bytes of a stored result; 32 bytes hold every state of Celery itself. Returns
 * undefined when they do not show the state.
 */
export function statusOf(prefix: string): TaskStatus | undefined {
  return statusPrefix.exec(prefix)?.[1];
}

/**
 * Whether a stored result that begins with `head` can belong to a finished task: its state is final, or not visible.
 */
export function mayHaveEnded(head: string): boolean {
  const status = statusOf(head);
  return status === undefined ? !truncatedStatusPrefix.test(head) : readyStatuses.has(status);
}

const truncatedStatusPrefix = /^\{\s*"status":\s*"[^"\\]*$/;

/**
 * Whether a stored result says that its task has ended. An unreadable one counts as ended, unless it shows another
 * state.
 */
export function isFinalResult(text: string): boolean {
  const status = statusOf(text);
  if (status !== undefined) return readyStatuses.has(status);
  const decoded = decodeResultMeta(text);
  return decoded.ok ? readyStatuses.has(decoded.value.status) : !isUnreadableYetUnfinished(text);
}

/**
 * Matches everything after the result. The end of a value cannot match, because quotes in a JSON string are escaped.
 */
const afterResult =
  /, "traceback": null, "children": (?:\[\]|null), "date_done": (?:null|"[ -!#-[\]-~]*")(?:, "[a-z_]+": (?:null|"[ -!#-[\]-~]*"))*\}$/;

/**
 * The size of the result itself within a stored SUCCESS, computed from the total length, the first 32 bytes and the
 * last ones. Returns undefined when these do not show where the result begins and ends: neither Celery nor we wrote it,
 * or it has children.
 */
export function resultBytesOf(bytes: number, head: string, tail: string): number | undefined {
  const after = head === successPrefix ? afterResult.exec(tail) : null;
  return after === null ? undefined : bytes - successPrefix.length - after[0].length;
}

type Exception = Pick<StoredResult, 'excType' | 'excModule' | 'excMessageText'>;

const noException: Exception = { excType: undefined, excModule: undefined, excMessageText: undefined };

function exceptionOf(status: TaskStatus, text: string, result: unknown): Exception {
  if (!exceptionStatuses.has(status) || typeof result !== 'object' || result === null) return noException;
  const { exc_type: type, exc_module: module } = result as Record<string, unknown>;
  const message = spanText(spanText(text, 'result'), 'exc_message');
  return {
    excType: stringOf(type),
    excModule: stringOf(module),
    excMessageText: message.startsWith('[') ? message : (`[${message === 'null' ? '' : message}]` as JsonText),
  };
}

/** Formats the arguments of an exception for display. A single string has no quotes. */
export function formatExceptionArguments(messageText: JsonText | undefined): string {
  if (messageText === undefined) return '';
  const args = parseKeepingNumbers(messageText) as unknown[];
  const [only] = args;
  if (args.length === 1 && typeof only === 'string') return only;
  return args.map((each) => (typeof each === 'string' ? each : stringifyJson(each))).join(', ');
}

function spanText(text: string, key: string): JsonText {
  const span = topLevelSpan(text, key);
  return span === undefined ? nullText : (text.slice(span[0], span[1]) as JsonText);
}

/**
 * Explains to the author of a task why its stored result is not readable JSON. It recognizes pickle, msgpack, YAML and
 * compression, to name the Celery setting to change. Bytes that are not UTF-8 must be passed as Latin-1.
 */
export function explainUnreadableResult(text: string): string {
  for (const { begins, says } of formats) {
    const found = begins.exec(text);
    if (found !== null) return `the stored result is ${says(found)}`;
  }
  return `the stored result is not JSON: ${useJsonAdvice}`;
}

/**
 * Whether an unreadable result still shows that its task has not ended. All formats contain the name of the state as
 * plain text.
 */
function isUnreadableYetUnfinished(text: string): boolean {
  const head = text.slice(0, 64);
  const state = /^status: *(.*)$/m.exec(text)?.[1] ?? (head.includes('status') ? head : undefined);
  return state !== undefined && !/SUCCESS|FAILURE|REVOKED/.test(state);
}
