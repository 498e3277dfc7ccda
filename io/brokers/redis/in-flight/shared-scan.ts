// Lets callers share a scan of the records of all workers. The operator needs such scans for each pod that ends, so
// removing a fleet would otherwise cost the square of its size.
import { setTimeout as sleep } from 'node:timers/promises';

/** A scan of up to this many entries may be repeated at once. */
const MAX_UNTHROTTLED_ENTRIES = 100;
const PAUSE_PER_ENTRY_MS = 0.2;
const MAX_PAUSE_MS = 1_000;

/** Runs one scan at a time, and pauses after a large one. Callers that arrive meanwhile share the next scan. */
export class SharedScan<T> {
  readonly #scan: () => Promise<T>;
  readonly #entriesIn: (result: T) => number;
  #latest: Promise<unknown> = Promise.resolve();
  #next: Promise<T> | undefined;
  #notBeforeMs = -Infinity;

  constructor(scan: () => Promise<T>, entriesIn: (result: T) => number) {
    this.#scan = scan;
    this.#entriesIn = entriesIn;
  }

  /** Resolves to the result of a scan that began after this call. */
  run(): Promise<T> {
    this.#next ??= this.#scanNext();
    this.#latest = this.#next;
    return this.#next;
  }

  async #scanNext(): Promise<T> {
    await this.#latest.catch(() => undefined);
    const waitMs = this.#notBeforeMs - performance.now();
    if (waitMs > 0) await sleep(waitMs);
    this.#next = undefined;
    const result = await this.#scan();
    const entries = this.#entriesIn(result);
    if (entries > MAX_UNTHROTTLED_ENTRIES)
      this.#notBeforeMs = performance.now() + Math.min(MAX_PAUSE_MS, entries * PAUSE_PER_ENTRY_MS);
    return result;
  }
}
