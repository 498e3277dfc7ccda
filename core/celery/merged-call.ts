/*
 * What workers see of `unique`. The script that hands out messages adds these headers (`io/brokers/key-lines/`).
 */

/** Header of a survivor: equal calls may wait for its outcome, so its worker reports its end. The value is a text. */
export const uniqueHeader = 'arpeggio_unique';

/**
 * Header of a merged message. Its worker does not call the task, but ends it as its survivor has ended. The value is a
 * text, so that no broker changes its numbers, and that text is a JSON object:
 *
 * - `into`: the id of the survivor,
 * - `status`: `SUCCESS`, `FAILURE` or `IGNORED`,
 * - `result` and `traceback`, as in a result that Celery stores as JSON. The result is never a reference to a large value,
 *   and is absent if JSON cannot hold it,
 * - `binary` in place of `result`: the base64 of a value with bytes or arrays (`binary-value.ts`),
 * - `isRevoked`, with `FAILURE`: the call was revoked for all its callers, and ends as `REVOKED`,
 * - `storedState`, with `IGNORED`: the state that the task has set itself, to which `result` belongs,
 * - `encoded`: the result in another format of a Celery app, as `contentType`, `contentEncoding` and `body` in base64.
 *   Only a worker whose `accept_content` has that format decodes it,
 * - `unencodable`: the type of a result that the survivor could not store. It fails the calls that store it or pass it on.
 */
export const mergedHeader = 'arpeggio_merged';

/**
 * Ends the error of a call that was merged under `keep: Last` into a survivor whose outcome cannot be shared. Under `First`
 * the next call runs instead.
 */
export const unsharedAdvice = 'With keep: Last no older call runs after it, so read the result of that task';

/** Every merged message carries a copy of the result. A longer one is not shared. */
export const MOST_MERGED_RESULT_BYTES: number = 8 * 1024 * 1024;
