// The sorted sets in which the in-memory port of keyed queues keeps the round-robin order of its keys. The key with the
// lowest score is served next.
import { sortedByScore } from './key-queue-state.ts';

/** The scores of keys in one of the sorted sets of `round-robin.lua`. */
export type RoundRobinSet = Map<string, number>;

export interface RoundRobinEntry {
  readonly seats: RoundRobinSet;
  readonly key: string;
  readonly score: number;
}

export function lowerScore(set: RoundRobinSet, key: string, score: number): void {
  set.set(key, Math.min(score, set.get(key) ?? Infinity));
}

export function firstEntry(seats: RoundRobinSet): RoundRobinEntry | undefined {
  const [first] = sortedByScore(seats);
  return first && { seats, key: first[0], score: first[1] };
}
