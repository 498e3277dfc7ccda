// The priority queue of the discrete-event simulation. It holds all future events, and returns them in the order of
// virtual time.
import type { Actor, Action } from './actor.ts';

/** An action that is scheduled for a point in virtual time. */
export interface ScheduledEvent extends Action {
  readonly atMs: number;
  /** A random number that orders events with the same time. */
  readonly tie: number;
  readonly seq: number;
  /** The owner. The event is deferred while it is paused, and dropped once it is dead. */
  readonly actor: Actor;
  isOff: boolean;
}

/** Holds the future events, and decides which one is next. */
export interface EventQueue {
  push(event: ScheduledEvent): void;
  pop(): ScheduledEvent | undefined;
}

/** A binary heap, ordered by time and then by the random tie-breaker. */
export class TimeOrderedEventQueue implements EventQueue {
  readonly #heap: ScheduledEvent[] = [];

  push(event: ScheduledEvent): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(event);
    while (at > 0) {
      const up = (at - 1) >> 1;
      const parent = heap[up]!;
      if (!isBefore(event, parent)) break;
      heap[at] = parent;
      at = up;
    }
    heap[at] = event;
  }

  pop(): ScheduledEvent | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (first === undefined || last === undefined || heap.length === 0) return first;
    let at = 0;
    for (;;) {
      let down = 2 * at + 1;
      if (down >= heap.length) break;
      if (down + 1 < heap.length && isBefore(heap[down + 1]!, heap[down]!)) down += 1;
      if (!isBefore(heap[down]!, last)) break;
      heap[at] = heap[down]!;
      at = down;
    }
    heap[at] = last;
    return first;
  }
}

export function isBefore(one: ScheduledEvent, other: ScheduledEvent): boolean {
  return one.atMs - other.atMs < 0 || (one.atMs === other.atMs && compareTies(one, other) < 0);
}

function compareTies(one: ScheduledEvent, other: ScheduledEvent): number {
  return one.tie - other.tie || one.seq - other.seq;
}
