// Backpressure for the output of task threads: blocks a thread that prints faster than the main thread can write.

/** In characters. */
const MAX_BACKLOG = 2 ** 22;
/** The size of a message in addition to its text. */
const MESSAGE_OVERHEAD = 256;

/**
 * Counts the text that a task thread has printed and the main thread has not yet written. The message queue between
 * threads is unbounded, so a thread that is far ahead waits, as a process does on a full pipe.
 */
export class PrintBacklog {
  readonly memory: SharedArrayBuffer;
  readonly #count: Int32Array;

  constructor(memory = new SharedArrayBuffer(4)) {
    this.memory = memory;
    this.#count = new Int32Array(memory);
  }

  /** Called in the task thread, before it sends the text. */
  add(text: string): void {
    for (let now = Atomics.load(this.#count, 0); now > MAX_BACKLOG; now = Atomics.load(this.#count, 0))
      Atomics.wait(this.#count, 0, now);
    Atomics.add(this.#count, 0, text.length + MESSAGE_OVERHEAD);
  }

  /** Called in the main thread. */
  remove(text: string): void {
    if (Atomics.sub(this.#count, 0, text.length + MESSAGE_OVERHEAD) > MAX_BACKLOG) Atomics.notify(this.#count, 0);
  }
}
