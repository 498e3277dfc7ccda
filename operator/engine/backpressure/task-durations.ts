// Estimates how long the tasks of each run take in one queue, so that backpressure can let runs with short tasks go
// ahead. Workers do not report when a short task begins. So this file simulates the queue, assuming that a worker takes
// the front message as soon as it has a free slot.
import type { RunUsage } from './bid.ts';

/** The weight of the latest task in the moving average of its run's durations. */
const WEIGHT_OF_LATEST = 0.25;
/** Tasks count as short beside others that take more than this many times as long. */
const SHORT_FACTOR = 2;

/** Consecutive messages of one run in the queue. */
interface Segment {
  readonly part: RunUsage;
  count: number;
}

interface Running {
  readonly part: RunUsage;
  readonly sinceMs: number;
}

/** A model of one queue's waiting and running tasks. */
export class TaskDurations {
  readonly #averageMs = new WeakMap<RunUsage, number>();
  #waiting: Segment[] = [];
  /** The oldest first. */
  readonly #running: Running[] = [];

  /** Records messages at the back of the queue. */
  add(part: RunUsage, count: number): void {
    this.#waiting.push({ part, count });
  }

  /** Records that `count` of the messages that were just added went to the front instead. */
  moveAhead(part: RunUsage, count: number): void {
    const last = this.#waiting.at(-1);
    if (count === 0 || last?.part !== part || last.count < count) return;
    last.count -= count;
    if (last.count === 0) this.#waiting.pop();
    this.#waiting.unshift({ part, count });
  }

  /** Assumes that the first messages have started, as far as the workers have free slots. */
  begin(slots: number, nowMs: number): void {
    for (let first = this.#waiting[0]; first !== undefined && this.#running.length < slots; first = this.#waiting[0]) {
      this.#running.push({ part: first.part, sinceMs: nowMs });
      first.count -= 1;
      if (first.count === 0) this.#waiting.shift();
    }
  }

  /** Removes the run's oldest messages. `endedAtMs` is when workers finished them, if they did. */
  remove(part: RunUsage, count: number, endedAtMs?: number): void {
    let remaining = count;
    for (let at = 0; remaining > 0 && at < this.#running.length;) {
      const each = this.#running[at];
      if (each?.part === part) {
        this.#running.splice(at, 1);
        remaining -= 1;
        if (endedAtMs !== undefined) this.#recordDuration(part, Math.max(0, endedAtMs - each.sinceMs));
      } else at += 1;
    }
    if (remaining === 0) return;
    this.#waiting = this.#waiting.filter((each) => {
      const removed = each.part === part ? Math.min(remaining, each.count) : 0;
      remaining -= removed;
      each.count -= removed;
      return each.count > 0;
    });
  }

  /** Whether the run's tasks are much shorter than those that occupy the workers. True until one of them has ended. */
  mayBeShort(part: RunUsage, nowMs: number): boolean {
    const ownMs = this.#averageMs.get(part);
    // Compare with the first quartile, not the oldest: a single task of hours must not make all others short.
    const old = this.#running[Math.floor(this.#running.length / 4)];
    if (ownMs === undefined || old === undefined) return true;
    return ownMs * SHORT_FACTOR < Math.max(nowMs - old.sinceMs, this.#averageMs.get(old.part) ?? 0);
  }

  #recordDuration(part: RunUsage, ms: number): void {
    const averageMs = this.#averageMs.get(part) ?? ms;
    this.#averageMs.set(part, averageMs + (ms - averageMs) * WEIGHT_OF_LATEST);
  }
}
