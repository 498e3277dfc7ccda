// The defaults of a TaskQueue's `maxParked` and `unique` fields, shared by their schemas and by `key-rules-of.ts`.
export const DEFAULT_MAX_PARKED = '192Mi';
/** Without `maxDelay`, a call is delayed by at most this multiple of its `debounce`. */
export const DEFAULT_MAX_DELAY_FACTOR = 10;
