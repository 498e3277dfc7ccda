// Encodes and decodes Celery signatures: the serialized task calls in a message's `link`, `link_error`, `chain` and
// `chord`.
import { elements, entries, objectOf, quote } from '../base/json-span.ts';
import type { JsonText } from '../base/json-text.ts';
import { ok, type Result } from '../base/result.ts';
import { malformed, type DecodeError } from './decode-error.ts';

/** A task call. Its values stay JSON text. */
export interface Signature {
  readonly task: string;
  /** The text of an array. */
  readonly argsText: JsonText;
  /** The text of an object. */
  readonly kwargsText: JsonText;
  /** The arguments of `apply_async` by name (`task_id`, `queue`, `link`…), each as JSON text. */
  readonly options: ReadonlyMap<string, JsonText>;
  /** `chain`, `group`, `chord`… for a canvas; null for a plain task. */
  readonly subtaskType: string | null;
  readonly immutable: boolean;
}

/** Creates the signature of a plain task. Fields that are not passed are empty. */
export function signature(task: string, sig: Partial<Omit<Signature, 'task'>> = {}): Signature {
  return {
    task,
    argsText: '[]' as JsonText,
    kwargsText: '{}' as JsonText,
    options: new Map(),
    subtaskType: null,
    immutable: false,
    ...sig,
  };
}

/** Writes all six keys, in Celery's order. When one is missing, a worker fails a task that has already succeeded. */
export function encodeSignature(sig: Signature): JsonText {
  return `{${signatureFields(sig)}}` as JsonText;
}

/** The six fields without braces, because a carrier adds a seventh. */
export function signatureFields(sig: Signature): string {
  const type = sig.subtaskType === null ? 'null' : quote(sig.subtaskType);
  return (
    `"task":${quote(sig.task)},"args":${sig.argsText},"kwargs":${sig.kwargsText},` +
    `"options":${objectOf(sig.options)},"subtask_type":${type},"immutable":${String(sig.immutable)}`
  );
}

/**
 * Reads a signature. Only `task` is required; like Celery's own readers, it treats the other fields as empty when they
 * are missing.
 */
export function decodeSignature(text: JsonText): Result<Signature, DecodeError> {
  const fields = entries(text);
  if (fields === undefined) return malformed('MalformedSignature', 'a signature is not an object');
  const task = decodeString(fields.get('task'));
  if (task === undefined) return malformed('MalformedSignature', 'signature.task is not a string');
  const argsText = presentOr(fields.get('args'), '[]');
  if (elements(argsText) === undefined) return malformed('MalformedSignature', 'signature.args is not an array');
  const kwargsText = presentOr(fields.get('kwargs'), '{}');
  if (!kwargsText.startsWith('{')) return malformed('MalformedSignature', 'signature.kwargs is not an object');
  const options = entries(presentOr(fields.get('options'), '{}'));
  if (options === undefined) return malformed('MalformedSignature', 'signature.options is not an object');
  const subtaskType = decodeString(fields.get('subtask_type')) ?? null;
  const immutable = fields.get('immutable') === 'true';
  return ok({ task, argsText, kwargsText, options, subtaskType, immutable });
}

/** Reads a list of signatures. The first invalid one makes the whole list fail. */
export function decodeSignatures(texts: readonly JsonText[]): Result<readonly Signature[], DecodeError> {
  const found: Signature[] = [];
  for (const text of texts) {
    const each = decodeSignature(text);
    if (!each.ok) return each;
    found.push(each.value);
  }
  return ok(found);
}

/** Reads a string option; undefined when it is missing, null or not a string. */
export function stringOption(sig: Signature, name: string): string | undefined {
  return decodeString(sig.options.get(name));
}

/** Reads a list option. As in Celery, a single signature counts as a list of one. */
export function listOption(sig: Signature, name: string): readonly JsonText[] {
  const text = sig.options.get(name);
  if (text === undefined || text === 'null') return [];
  return elements(text) ?? [text];
}

function presentOr(text: JsonText | undefined, fallback: string): JsonText {
  return text === undefined || text === 'null' ? (fallback as JsonText) : text;
}

/** Reads a JSON string; undefined when the text is missing, null or not a string. */
export function decodeString(text: JsonText | undefined): string | undefined {
  if (text === undefined || !text.startsWith('"')) return undefined;
  try {
    return JSON.parse(text) as string;
  } catch {
    return undefined;
  }
}
