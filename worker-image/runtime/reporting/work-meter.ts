// Measures the total time for which tasks have occupied a worker's slots, and how many have ended. The lease thread
// reports both to the operator, which scales the pool by them.
import type { WorkReport } from '#core/pools/scaling/task-time.ts';

/** Times count from here, to keep the sums small. */
const EPOCH_MS = Date.UTC(2026, 0);
/** Shifts a time above the 12 bits that count the running tasks. More tasks than this never run at once. */
const TIME_FACTOR = 4096n;

/**
 * Another thread may read the sum at any moment, even while the main thread is blocked. One number holds both the sum
 * and how many tasks run, so that nobody reads half an update.
 */
export class WorkMeter {
  static readonly bytes = 3 * BigInt64Array.BYTES_PER_ELEMENT;
  /** `[(times of all ends - times of all beginnings) * UNIT + running tasks, ended tasks, shared time]` */
  readonly #sums: BigInt64Array;

  constructor(memory: SharedArrayBuffer, offset: number) {
    this.#sums = new BigInt64Array(memory, offset, 3);
  }

  began(nowMs: number): void {
    Atomics.add(this.#sums, 0, 1n - timeOf(nowMs) * TIME_FACTOR);
  }

  ended(nowMs: number): void {
    Atomics.add(this.#sums, 0, timeOf(nowMs) * TIME_FACTOR - 1n);
    Atomics.add(this.#sums, 1, 1n);
  }

  /** A batch has begun like one task. */
  endedBatch(calls: number, beganMs: number, nowMs: number): void {
    this.ended(nowMs);
    Atomics.add(this.#sums, 1, BigInt(calls - 1));
    Atomics.add(this.#sums, 2, BigInt(calls - 1) * (timeOf(nowMs) - timeOf(beganMs)));
  }

  read(nowMs: number): WorkReport {
    const sum = Atomics.load(this.#sums, 0);
    const running = BigInt.asUintN(12, sum);
    const workedMs = Number((sum - running) / TIME_FACTOR + running * timeOf(nowMs));
    const ended = Number(Atomics.load(this.#sums, 1));
    const sharedMs = Number(Atomics.load(this.#sums, 2));
    return { ended, workedMs: Math.max(0, workedMs), running: Number(running), ...(sharedMs > 0 ? { sharedMs } : {}) };
  }
}

function timeOf(nowMs: number): bigint {
  return BigInt(Math.round(nowMs) - EPOCH_MS);
}
