/**
 * Decides who gets the calls that wait in the line of a thread: the thread, which claims them one by one, or the main
 * thread, which may take back all that are left. Both use the same memory, so a blocked thread need not answer.
 *
 * The memory holds the number of the next call that the thread may claim. Its very first call needs no claim.
 */
export class LineGate {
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

  /** Whether the call belongs to the thread now. */
  claim(n: number): boolean {
    const wanted = BigInt(n);
    return Atomics.compareExchange(this.#next, 0, wanted, wanted + 1n) === wanted;
  }

  /** Ends all claiming. Returns the number of the first call that was not claimed, or `Infinity` if it was closed. */
  close(): number {
    return Number(Atomics.exchange(this.#next, 0, 0n)) || Infinity;
  }
}
