// Encodes and decodes calls of `celery.map` and `celery.starmap`, which run one chunk of a map in a single message.
import { elements, entries } from '../base/json-span.ts';
import type { JsonText } from '../base/json-text.ts';
import { ok, type Result } from '../base/result.ts';
import { malformed, type DecodeError } from './decode-error.ts';
import { decodeSignature, encodeSignature, signature, type Signature } from './signature.ts';

/** Celery's built-in tasks, present in every worker, that call one task for each item sequentially. */
export const mapTask = 'celery.map';
export const starmapTask = 'celery.starmap';

/** The call that runs one chunk of a map. Its positional arguments are empty. */
export interface MapCall {
  readonly task: typeof mapTask | typeof starmapTask;
  readonly kwargsText: JsonText;
}

/** Calls `task` for every item. The item is the only argument; with `unpack`, the item is a list of all arguments. */
export function mapCall(task: string, itemsText: JsonText, { unpack }: { readonly unpack: boolean }): MapCall {
  return {
    task: unpack ? starmapTask : mapTask,
    kwargsText: `{"task":${encodeSignature(signature(task))},"it":${itemsText}}` as JsonText,
  };
}

export interface DecodedMap {
  readonly call: Signature;
  readonly items: readonly JsonText[];
}

/** Reads the keyword arguments of `celery.map` or `celery.starmap`. */
export function decodeMapCall(kwargsText: JsonText): Result<DecodedMap, DecodeError> {
  const fields = entries(kwargsText);
  const call = decodeSignature(fields?.get('task') ?? ('null' as JsonText));
  if (!call.ok) return call;
  const items = elements(fields?.get('it') ?? '');
  return items === undefined
    ? malformed('MalformedSignature', 'kwargs.it of a map is not a list')
    : ok({ call: call.value, items });
}

/** The name of the task that a map calls, read without parsing the items; undefined when the call is malformed. */
export function mappedTask(kwargsText: JsonText): string | undefined {
  const call = decodeSignature(entries(kwargsText)?.get('task') ?? ('null' as JsonText));
  return call.ok ? call.value.task : undefined;
}
