// Decides which calls of a task with `batchSize` may share a batch, as `batching/batch_keys.py` of the launcher does.
import { elements, entries } from '#core/base/json-span.ts';
import { decodeString } from '#core/celery/signature.ts';
import { batchHeader, keyHeader, onLostHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { referenceArgumentsHeader } from '#core/celery/values/large-value.ts';
import { streamHeader } from '#core/celery/values/streamed-arguments.ts';
import { applicationHeadersOf } from '#core/queues/traffic/application-headers.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { Batching } from '../../tasks/task-options.ts';

/**
 * Calls with equal keys may share a batch. Undefined for a call that runs alone. So does a redelivered one, which may
 * have broken the worker of its last batch.
 */
export function batchKeyOf(delivery: Delivery, message: TaskMessage, batching: Batching): string | undefined {
  const { task, headers, stamps, redelivered, timelimit, retries } = message;
  if (redelivered || delivery.suspicion !== undefined || [onLostHeader, streamHeader].some((name) => headers.has(name)))
    return undefined;
  if (decodeString(headers.get(batchHeader)) === task) return undefined;
  const further = furtherArgumentsOf(message, batching.itemName);
  if (further === undefined) return undefined;
  // A call may read only the large values of its own run.
  const run = headers.has(referenceArgumentsHeader) ? decodeString(headers.get(keyHeader))?.split('/')[0] : undefined;
  const all = stamps === '{}' ? headers : new Map(headers).set('stamps', stamps);
  const compared = all.size === 0 ? [] : applicationHeadersOf(all, batching.across).map((each) => JSON.stringify(each));
  return JSON.stringify([task, delivery.queue, timelimit, retries, run, further, compared.sort()]);
}

/** Undefined for a call without an item, which fails by itself. */
function furtherArgumentsOf({ argsText, kwargsText }: TaskMessage, itemName = ''): unknown {
  const [item, ...positional] = elements(argsText) ?? [];
  const named = new Map(kwargsText === '{}' ? [] : entries(kwargsText));
  if (item === undefined && !named.delete(itemName)) return undefined;
  return [positional, [...named].sort(([one], [other]) => (one < other ? -1 : 1))];
}
