// Carries the results of a batch of quick calls from a task thread to the main thread without a message for each.
// The memory is shared, so the main thread can read them even if a later call blocks or ends the thread.
import type { JsonText } from '#core/base/json-text.ts';

const maxResults = 256;
const maxTextBytes = 64 * 1024;
/** An entry is the call's number, its duration, and where its text starts and ends. */
const entryLength = 4;
const tableBytes = maxResults * entryLength * Float64Array.BYTES_PER_ELEMENT;

export interface SharedResult {
  readonly resultText: JsonText;
  readonly tookMs: number;
}

/**
 * No lock is needed. The thread writes the result of a call before it claims the next one at the `BatchGate`, and the
 * main thread reads it only when it knows of that claim.
 */
export class SharedResults {
  readonly memory: SharedArrayBuffer;
  readonly #table: Float64Array;
  readonly #texts: Buffer;
  #count = 0;
  #usedBytes = 0;

  constructor(memory = new SharedArrayBuffer(tableBytes + maxTextBytes)) {
    this.memory = memory;
    this.#table = new Float64Array(memory, 0, maxResults * entryLength);
    this.#texts = Buffer.from(memory, tableBytes);
  }

  /** Both sides call this at the start of a batch. The main thread has read all earlier results by then. */
  clear(): void {
    this.#count = 0;
    this.#usedBytes = 0;
  }

  /** `n` is the number of the call. Returns false if the result does not fit. */
  write(n: number, resultText: JsonText, tookMs: number): boolean {
    const start = this.#usedBytes;
    const end = start + resultText.length * 2;
    if (this.#count >= maxResults || end > maxTextBytes) return false;
    // Unlike UTF-8, this keeps unpaired surrogates, and its length is known beforehand.
    this.#texts.write(resultText, start, 'utf16le');
    const at = this.#count * entryLength;
    this.#table[at] = n;
    this.#table[at + 1] = tookMs;
    this.#table[at + 2] = start;
    this.#table[at + 3] = end;
    this.#count += 1;
    this.#usedBytes = end;
    return true;
  }

  /** Reads the next result, if it is that of call `n`. Otherwise the end of that call comes as a message. */
  read(n: number): SharedResult | undefined {
    const at = this.#count * entryLength;
    if (this.#table[at] !== n) return undefined;
    this.#count += 1;
    const resultText = this.#texts.toString('utf16le', this.#table[at + 2], this.#table[at + 3]) as JsonText;
    return { resultText, tookMs: this.#table[at + 1] ?? 0 };
  }
}
