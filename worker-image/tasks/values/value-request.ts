// The requests with which a call gets the large values that its arguments refer to. They go to the worker's main
// thread, because only that has access to the value store and Redis.
import type { JsonText } from '#core/base/json-text.ts';
import type { BinaryValue } from '#core/celery/values/binary-value.ts';
import type { ValueReference } from '#core/celery/values/large-value.ts';

/** A request for an object of the value store, or for results from the run's state. */
export type ValueRequest =
  | ({ readonly kind: 'Stored' } & ValueReference)
  /** Results that the task's run retains in Redis. */
  | { readonly kind: 'Kept'; readonly fields: readonly string[] };

export type StoredContent = Uint8Array | BinaryValue;

export type ValueResponse =
  /** A binary value that was fetched ahead is decoded, and each of its tensors has its own buffer. */
  | { readonly kind: 'Stored'; readonly content: StoredContent }
  | { readonly kind: 'Kept'; readonly texts: readonly JsonText[] }
  | { readonly kind: 'Unavailable'; readonly message: string; readonly missingValue?: string };

/** Never rejects. */
export type RequestValues = (request: ValueRequest) => Promise<ValueResponse>;
