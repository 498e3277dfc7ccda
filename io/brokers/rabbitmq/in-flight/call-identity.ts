// Computes the identity of a task call, `<id>.<retries>#<digest>`. RabbitMQ may deliver a message more than once, and
// workers recognize the copies by this identity (`calls.lua`).
import { createHash } from 'node:crypto';
import { stringOf } from '#core/base/json-fields.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import { pythonRepr } from '#core/celery/python-repr.ts';
import { beatSendingHeader, resentHeader } from '#core/celery/task-message.ts';
import { decompressedText } from '../../../compression/decompress.ts';
import { messageId } from '../../message-text.ts';

/** Together with the body, these headers distinguish a task from its replacement, which has the same id and retries. */
export const identityHeaders: readonly string[] = ['task', 'parent_id', 'replaced_task_nesting', 'eta'];

/** The identity that all copies of a message share. */
export interface Call {
  readonly id: string;
  readonly call: string;
  /** Differs each time that a Celery beat sends this message. */
  readonly sending: string | undefined;
}

interface Envelope {
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, unknown>> | null;
}

/** The same as `call_of` in the launcher's `record_entries.py`. A text without an id is known by `fallbackId`. */
export function callOf(text: string, fallbackId: string): Call {
  const { body, headers: given } = envelopeIn(text);
  const headers = given ?? {};
  const id = (stringOf(headers['id']) ?? messageId(text) ?? fallbackId).toWellFormed();
  const digest = createHash('sha256').update(pythonRepr(identityHeaders.map((name) => headers[name])));
  digest.update(contentOf(stringOf(body) ?? '', stringOf(headers['compression'])));
  // A dead letter that is sent again is a new call.
  if (resentHeader in headers) digest.update(pythonRepr(headers[resentHeader]));
  const call = `${id}.${Math.trunc(Number(headers['retries'])) || 0}#${digest.digest('hex').slice(0, 16)}`;
  return { id, call, sending: stringOf(headers[beatSendingHeader])?.toWellFormed() };
}

function envelopeIn(text: string): Envelope {
  try {
    const { body, headers } = parsePythonJson(text) as Envelope;
    return { body, headers: typeof headers === 'object' ? headers : null };
  } catch {
    return {};
  }
}

/** Hash the decompressed body, because a Celery worker sees and republishes only that. */
function contentOf(base64: string, compression: string | undefined): Buffer | string {
  const bytes = Buffer.from(base64, 'base64');
  return (compression === undefined ? undefined : decompressedText(compression, bytes)) ?? bytes;
}
