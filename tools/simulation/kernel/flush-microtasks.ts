// Lets the simulation wait after each event until all promises that can settle have settled, at a low cost for each
// event.

/** Saved before `setTraps` replaces it. */
const realSetImmediate = setImmediate;

/**
 * How many `setImmediate` callbacks are queued together. Between two of them, Node settles every promise that it can,
 * and reports unhandled rejections. If both are already queued, that needs no pass of the event loop with its system
 * calls.
 */
const immediateBatchSize = 64;

let waiting: (() => void)[] = [];
let queued = 0;

/** Resolves when all pending microtasks, and those that they queue, have run. */
export function flushMicrotasks(): Promise<void> {
  if (queued === 0) for (; queued < immediateBatchSize; queued += 1) realSetImmediate(resolveWaiting);
  return new Promise((resolve) => waiting.push(resolve));
}

function resolveWaiting(): void {
  const due = waiting;
  waiting = [];
  queued -= 1;
  for (const resolve of due) resolve();
}
