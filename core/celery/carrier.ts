// Encodes and decodes carriers: messages that make an unmodified Celery worker call the errbacks of a failed task. A
// carrier is a call of the built-in `celery.chord_unlock` on a chord whose only member is that task, so Celery calls
// the errbacks with a real request and exception.
import { elements, entries } from '../base/json-span.ts';
import type { JsonText } from '../base/json-text.ts';
import { ok, type Result } from '../base/result.ts';
import { malformed, type DecodeError } from './decode-error.ts';
import {
  decodeSignature,
  decodeSignatures,
  decodeString,
  encodeSignature,
  listOption,
  signature,
  signatureFields,
  stringOption,
} from './signature.ts';
import type { Signature } from './signature.ts';

/** The built-in Celery task that a carrier calls. */
export const carrierTask = 'celery.chord_unlock';

/**
 * As a header, marks an errback whose first three arguments are the failure as JSON. As a key in a carrier, says that
 * the errbacks get the task's own exception. Its value is a `FailureHint`. Only the launcher reads it.
 */
export const errbackHeader = 'arpeggio_errback';

export interface FailureHint {
  /** The id of the member of a chord's header that failed. Unless it is null, the errback gets a ChordError. */
  readonly dependency: string | null;
}

/** A message that makes a worker call errbacks for a task that failed. */
export interface Carrier {
  /** Any text; it appears in the worker's log as the chord's name. */
  readonly groupId: string;
  /**
   * The task that failed. The result store must hold FAILURE or REVOKED for it: with a SUCCESS the worker would run the
   * task again.
   */
  readonly failed: {
    readonly id: string;
    readonly task: string;
    readonly argsText: JsonText;
    readonly kwargsText: JsonText;
  };
  /** The id under which the worker stores a ChordError, which shows that it called the errbacks. */
  readonly handlerId: string;
  readonly errbacks: readonly Signature[];
  /** Only for a canvas that a client sent, or with `errbackException: Original`. */
  readonly sent?: {
    /** `request.id`, which need not be the id under which the failure is stored. */
    readonly id: string;
    /** Further fields of the request. */
    readonly request: ReadonlyMap<string, JsonText>;
    readonly hint: FailureHint;
  };
}

/** The arguments of `celery.chord_unlock`. Send the message with `ignoreResult: true` and an id of its own. */
export function encodeCarrier(carrier: Carrier): { readonly argsText: JsonText; readonly kwargsText: JsonText } {
  const { failed, handlerId, errbacks, sent } = carrier;
  const options = new Map([
    ['task_id', JSON.stringify(handlerId) as JsonText],
    ['link_error', `[${errbacks.map(encodeSignature).join(',')}]` as JsonText],
  ]);
  const callback = signature(failed.task, { argsText: failed.argsText, kwargsText: failed.kwargsText, options });
  const id = JSON.stringify(failed.id);
  // Keys added to Celery's six become fields of the request. Without `id`, `request.id` would be the handler's.
  const added = new Map([...(sent?.request ?? []), ['id', JSON.stringify(sent?.id ?? failed.id)]]);
  if (sent !== undefined) added.set(errbackHeader, JSON.stringify({ ...sent.hint, stored: failed.id }));
  const fields = [...added].map(([name, text]) => `${JSON.stringify(name)}:${text}`).join(',');
  const argsText = `[${JSON.stringify(carrier.groupId)},{${signatureFields(callback)},${fields}}]` as JsonText;
  return { argsText, kwargsText: `{"result":[[[${id},null],null]],"max_retries":0}` as JsonText };
}

/**
 * Decodes a carrier. Rejects a `celery.chord_unlock` that Celery itself sent, because that one waits for a real chord.
 */
export function decodeCarrier(argsText: JsonText): Result<Carrier, DecodeError> {
  const [groupText, callbackText = 'null' as JsonText] = elements(argsText) ?? [];
  const callback = decodeSignature(callbackText);
  if (!callback.ok) return callback;
  const groupId = decodeString(groupText);
  const id = decodeString(entries(callbackText)?.get('id'));
  const handlerId = stringOption(callback.value, 'task_id');
  if (groupId === undefined || id === undefined || handlerId === undefined) {
    return malformed(
      'MalformedSignature',
      'this worker supports celery.chord_unlock only in the messages with which Arpeggio calls errbacks',
    );
  }
  const errbacks = decodeSignatures(listOption(callback.value, 'link_error'));
  if (!errbacks.ok) return errbacks;
  const { task, argsText: args, kwargsText } = callback.value;
  return ok({ groupId, failed: { id, task, argsText: args, kwargsText }, handlerId, errbacks: errbacks.value });
}
