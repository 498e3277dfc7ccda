import { isoOf } from '#core/base/iso-date.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { encodeException } from '#core/celery/results/exception.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { Delivery, Settlement } from '#io/brokers/broker.ts';
import { messageId } from '#io/brokers/message-text.ts';

/**
 * Turns an unreadable message into a dead letter, for people to inspect. If at least its task id can be read, a FAILURE
 * is stored under that id, so that nobody waits for the result in vain.
 */
export function settleUnreadable(delivery: Delivery, { code, message }: DecodeError, nowMs: number): Settlement {
  const id = messageId(delivery.text);
  const resultText = encodeException({
    type: 'DecodeError',
    messageText: stringifyJson([message]),
    module: 'kombu.exceptions',
  });
  const meta = { status: 'FAILURE', resultText, children: [], traceback: null, dateDone: isoOf(nowMs) };
  return {
    publications: [],
    results: id === undefined ? [] : [{ id, text: encodeResultMeta({ ...meta, id }) }],
    deadLetters: [{ queue: delivery.queue, reason: code, message, text: delivery.text }],
    tag: delivery.tag,
  };
}
