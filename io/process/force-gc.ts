// Forces a full garbage collection, so that an idle program returns unused memory to the system.
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** By then the first pass over all objects is done. */
const STARTUP_GC_DELAY_MS = 5_000;
/** Collecting a larger heap would pause the process for too long. Such a program is busy, so V8 collects it anyway. */
const MAX_HEAP_BYTES = 64 * 1024 * 1024;

/**
 * Releases the memory that was needed only for startup. V8 does that after a full collection, and an idle program
 * allocates too little ever to cause one.
 */
export function scheduleStartupGc(afterMs: number = STARTUP_GC_DELAY_MS): void {
  setTimeout(forceGc, afterMs).unref();
}

let collect: ((options: object) => void) | undefined;

/** Collects all garbage now and gives its memory back, unless the heap is large. */
export function forceGc(): void {
  if (getHeapStatistics().used_heap_size > MAX_HEAP_BYTES) return;
  if (collect === undefined) setFlagsFromString('--expose-gc');
  collect ??= runInNewContext('gc') as (options: object) => void;
  collect({ type: 'major', execution: 'sync', flavor: 'last-resort' });
}
