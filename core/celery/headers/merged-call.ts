/*
 * The message headers of deduplication (`unique`). Of several equal calls, the primary runs, and its duplicates are
 * merged into it and get its outcome. The Lua script that dispatches messages to workers adds these headers
 * (`io/brokers/keyed-queues/`).
 */

/**
 * Header of a primary call: duplicates may be waiting for its outcome, so its worker must report it. The value is a
 * string.
 */
export const uniqueHeader = 'arpeggio_unique';

/**
 * Header of a duplicate. Its worker does not call the task, but ends it with the outcome of the primary. The value is a
 * string, so that no broker alters its numbers, and contains a JSON object:
 *
 * - `into`: the id of the primary,
 * - `status`: `SUCCESS`, `FAILURE` or `IGNORED`,
 * - `result` and `traceback`, as in a result that Celery stores as JSON. The result is never a reference to a large
 *   value, and is absent if JSON cannot represent it,
 * - `binary` instead of `result`: the base64 of a value with bytes or arrays (`binary-value.ts`),
 * - `isRevoked`, with `FAILURE`: the call was revoked for all its callers, and ends as `REVOKED`,
 * - `storedState`, with `IGNORED`: the state that the task set itself, to which `result` belongs,
 * - `encoded`: the result in another serialization format of a Celery app, as `contentType`, `contentEncoding` and
 *   `body` in base64. Only a worker whose `accept_content` has that format decodes it,
 * - `unencodable`: the type of a result that the primary could not store. It fails the calls that store it or pass it
 *   on.
 */
export const mergedHeader = 'arpeggio_merged';

/**
 * The advice in the error of a duplicate under `keep: Last` whose primary has an outcome that cannot be shared. Under
 * `First`, the next call runs instead.
 */
export const unsharedAdvice = 'With keep: Last, older duplicates never run, so read the result of that task instead';

/** Maximum size of a result that is shared with duplicates, because each of their messages carries a copy. */
export const MAX_MERGED_RESULT_BYTES: number = 8 * 1024 * 1024;
