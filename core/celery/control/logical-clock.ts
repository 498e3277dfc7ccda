/**
 * Celery's Lamport clock. Replies and events carry its value, so that readers can order what several workers sent. It
 * lives in shared memory, so all threads of a worker use the same clock.
 */
export class LogicalClock {
  readonly memory: SharedArrayBuffer;
  readonly #time: BigInt64Array;

  constructor(memory = new SharedArrayBuffer(BigInt64Array.BYTES_PER_ELEMENT)) {
    this.memory = memory;
    this.#time = new BigInt64Array(memory);
  }

  get value(): number {
    return Number(Atomics.load(this.#time, 0));
  }

  /** Advances the clock, and returns the value for an outgoing message. */
  forward(): number {
    return Number(Atomics.add(this.#time, 0, 1n)) + 1;
  }

  /** Advances the clock past the value of an incoming message. */
  adjust(received: number): void {
    // Clients without a clock send 0.
    if (!Number.isSafeInteger(received) || received <= 0) return;
    if (received > this.value) Atomics.store(this.#time, 0, BigInt(received));
    this.forward();
  }
}
