// Defaults of `maxParked` and `unique`, for their schemas and for the rules that are made of them.
export const DEFAULT_PARKED = '192Mi';
/** Without `maxDelay`, a call waits for so many times its `debounce` at most. */
export const DEBOUNCES = 10;
