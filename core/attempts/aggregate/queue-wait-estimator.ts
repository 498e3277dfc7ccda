// Estimates how long tasks waited in a queue. Celery's messages do not say when they were sent. But a queue delivers
// its oldest message first, and periodic readings of its depth show since when that message has been there.
import { recordFlowReading, oldestWaitingSince, type FlowReading, type QueueFlow } from '../../traffic/queue-flow.ts';

/** From `atMs` on, the oldest message of the queue was one that arrived at `sinceMs`. */
interface QueueHead {
  readonly atMs: number;
  readonly sinceMs: number | 'empty' | 'unknown';
}

/**
 * Looks back this far from a task's start, because a worker takes the message before the task begins, and a reading in
 * between no longer shows it.
 */
const takenBeforeMs = 300;
/** How much history is retained. Attempt events are read within seconds. */
const historyMs = 120_000;

/** Estimates the waiting times of one queue from readings of its depth. */
export class QueueWaitEstimator {
  #heads: QueueHead[] = [];
  /** Undefined while the queue is empty. */
  #flow: QueueFlow | undefined;
  /** The time of a first reading that already found messages, whose arrival times are unknown. */
  #unknownArrivalAtMs: number | undefined;

  addReading(reading: FlowReading): void {
    const { atMs, waiting } = reading;
    const last = this.#heads.at(-1)?.sinceMs ?? 'unknown';
    if (waiting > 0 && this.#flow === undefined && last === 'unknown') this.#unknownArrivalAtMs = atMs;
    this.#flow = waiting === 0 ? undefined : recordFlowReading(this.#flow, reading);
    const sinceMs = this.#flow === undefined ? 'empty' : (oldestWaitingSince(this.#flow) ?? atMs);
    this.#recordHead({ atMs, sinceMs: sinceMs === this.#unknownArrivalAtMs ? 'unknown' : sinceMs });
  }

  /**
   * Marks waiting times as unknown from now on, because the queue cannot be read or does not deliver its oldest message
   * first.
   */
  markUnknown(atMs: number): void {
    this.#flow = undefined;
    this.#recordHead({ atMs, sinceMs: 'unknown' });
  }

  /** Estimates how long a task that began at this time had waited. Returns undefined if that is unknown. */
  waitedMs(beganAtMs: number): number | undefined {
    const sinceMs = this.#heads.findLast(({ atMs }) => atMs <= beganAtMs - takenBeforeMs)?.sinceMs ?? 'unknown';
    if (sinceMs === 'unknown') return undefined;
    return sinceMs === 'empty' ? 0 : Math.round(beganAtMs - sinceMs);
  }

  #recordHead(head: QueueHead): void {
    if (this.#heads.at(-1)?.sinceMs === head.sinceMs) return;
    const firstNeeded = this.#heads.findLastIndex(({ atMs }) => atMs < head.atMs - historyMs);
    this.#heads = [...this.#heads.slice(Math.max(0, firstNeeded)), head];
  }
}
