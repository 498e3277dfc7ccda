// The types and sorted-set helpers that the in-memory port of keyed queues shares. The port mirrors the Lua scripts in
// `io/brokers/keyed-queues/`, so that the simulation needs no Redis.
import type { KeyRules } from '#core/queues/traffic/key-rules.ts';
import type { ParsedMessage } from './read-message.ts';

/** A score is `rank * RANK` plus a sequence number, so that it sorts by priority and then by arrival. */
export const RANK = 2 ** 44;

export const rankOf = (score: number): number => Math.floor(score / RANK);

/** A parked message. */
export interface ParkedEntry extends ParsedMessage {
  /** The id of the entry: the task id, with a suffix if another parked message has the same one. */
  readonly mark: string;
  readonly text: string;
  /** The Redis list from which it was taken. */
  readonly list: string;
  readonly score: number;
}

/** What the per-key queues need from their Redis. */
export interface KeyQueueContext {
  readonly nowMs: () => number;
  readonly rules: () => KeyRules | undefined;
  /** Whether the in-flight record of a worker has this tag. */
  readonly isHeld: (tag: string) => boolean;
}

/** The members of a sorted set in the order of Redis, with their scores. */
export function sortedByScore(set: Iterable<readonly [string, number]>): readonly (readonly [string, number])[] {
  return [...set].sort(([one, first], [other, second]) => first - second || (one < other ? -1 : 1));
}

export function dueIn(set: ReadonlyMap<string, number>, upTo: number): readonly string[] {
  return sortedByScore([...set].filter(([, score]) => score <= upTo)).map(([member]) => member);
}
