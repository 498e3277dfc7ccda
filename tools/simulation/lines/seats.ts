// The sorted sets in which the in-memory port of keyed queues keeps the round-robin order of its keys. The key with the
// lowest score is served next.
import { inOrder } from './line-state.ts';

/** The scores of keys in one of the sorted sets of `round-robin.lua`. */
export type Seats = Map<string, number>;

export interface Seat {
  readonly seats: Seats;
  readonly key: string;
  readonly score: number;
}

export function lower(seats: Seats, key: string, score: number): void {
  seats.set(key, Math.min(score, seats.get(key) ?? Infinity));
}

export function firstSeat(seats: Seats): Seat | undefined {
  const [first] = inOrder(seats);
  return first && { seats, key: first[0], score: first[1] };
}
