// Estimates how long tasks waited in a queue. Celery's messages do not say when they were sent. But a queue delivers
// its oldest message first, and periodic readings of its depth show since when that message has been there.
import {
  recordFlowReading,
  oldestWaitingSince,
  type FlowReading,
  type QueueFlow,
} from '#core/queues/traffic/queue-flow.ts';

/** From `atMs` on, the oldest message of the queue was one that arrived at `sinceMs`. */
interface QueueHead {
  readonly atMs: number;
  readonly sinceMs: number | 'empty' | 'unknown';
  /** Absent unless `sinceMs` is a time. */
  readonly messages?: HeadMessages | undefined;
}

/** The messages behind a head. Several tasks may start before the next reading, and only one of them was the oldest. */
interface HeadMessages {
  /** The number of messages that had left the queue before the oldest one, or have been matched with a task since. */
  position: number;
  lastBeganAtMs?: number;
  /** As of the last reading with this head. */
  flow: QueueFlow;
  readAtMs: number;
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
    const isUnknown = sinceMs === this.#unknownArrivalAtMs;
    this.#recordHead(
      isUnknown ? { atMs, sinceMs: 'unknown' } : { atMs, sinceMs, messages: messagesOf(this.#flow, atMs) },
    );
  }

  /**
   * Marks waiting times as unknown from now on, because the queue cannot be read or does not deliver its oldest message
   * first.
   */
  markUnknown(atMs: number): void {
    this.#flow = undefined;
    this.#recordHead({ atMs, sinceMs: 'unknown' });
  }

  /** Estimates how long a task that began at this time had waited. Call it once for each task. Undefined if unknown. */
  waitedMs(beganAtMs: number): number | undefined {
    const { sinceMs = 'unknown', messages } =
      this.#heads.findLast(({ atMs }) => atMs <= beganAtMs - takenBeforeMs) ?? {};
    if (sinceMs === 'unknown') return undefined;
    if (sinceMs === 'empty' || messages === undefined) return 0;
    return Math.max(0, Math.round(beganAtMs - nextArrivalMs(messages, sinceMs, beganAtMs)));
  }

  #recordHead(head: QueueHead): void {
    const last = this.#heads.at(-1);
    if (last?.sinceMs === head.sinceMs) {
      if (last.messages !== undefined && head.messages !== undefined) {
        last.messages.flow = head.messages.flow;
        last.messages.readAtMs = head.atMs;
      }
      return;
    }
    const firstNeeded = this.#heads.findLastIndex(({ atMs }) => atMs < head.atMs - historyMs);
    this.#heads = [...this.#heads.slice(Math.max(0, firstNeeded)), head];
  }
}

function messagesOf(flow: QueueFlow | undefined, readAtMs: number): HeadMessages | undefined {
  return flow && { position: flow.points.at(-1)?.left ?? 0, flow, readAtMs };
}

/** Matches a task with the oldest message that no other task has been matched with, and returns when that arrived. */
function nextArrivalMs(messages: HeadMessages, oldestSinceMs: number, beganAtMs: number): number {
  const { lastBeganAtMs } = messages;
  messages.lastBeganAtMs = beganAtMs;
  if (lastBeganAtMs === undefined) return oldestSinceMs;
  if (lastBeganAtMs !== beganAtMs) messages.position += 1;
  // A message that no reading has counted arrived after the last one.
  const arrivedAtMs = messages.flow.points.find(({ came }) => came > messages.position)?.atMs ?? messages.readAtMs;
  return Math.max(oldestSinceMs, arrivedAtMs);
}
