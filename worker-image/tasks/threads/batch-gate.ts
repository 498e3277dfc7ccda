/**
 * An atomic counter that decides who gets the unstarted calls in a task thread's batch: the thread, which claims them
 * one by one, or the main thread, which may take back all that remain. It is in shared memory, so it works even while
 * the thread is blocked.
 *
 * The counter is the number of the next call that the thread may claim. Its very first call needs no claim.
 */
export class BatchGate {
  readonly memory: SharedArrayBuffer;
  readonly #next: BigInt64Array;

  constructor(memory = new SharedArrayBuffer(BigInt64Array.BYTES_PER_ELEMENT)) {
    this.memory = memory;
    this.#next = new BigInt64Array(memory);
  }

  /** Lets the thread claim calls from this number on. Numbers are positive, and none is used twice. */
  open(n: number): void {
    Atomics.store(this.#next, 0, BigInt(n));
  }

  /** Claims a call for the thread. False if the main thread has taken it back. */
  claim(n: number): boolean {
    const expected = BigInt(n);
    return Atomics.compareExchange(this.#next, 0, expected, expected + 1n) === expected;
  }

  /**
   * Ends all claiming. Returns the number of the first call that was not claimed, or `Infinity` if the gate was closed
   * already.
   */
  close(): number {
    return Number(Atomics.exchange(this.#next, 0, 0n)) || Infinity;
  }
}
