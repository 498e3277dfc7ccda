import type { KeyRules } from '#core/traffic/key-rules.ts';
import type { ReadMessage } from './read-message.ts';

/** A score is `rank * RANK` and a number that only grows. */
export const RANK = 2 ** 44;

export const rankOf = (score: number): number => Math.floor(score / RANK);

/** A parked message. */
export interface Entry extends ReadMessage {
  /** Its id, unless another parked message has that too. */
  readonly mark: string;
  readonly text: string;
  /** The list that it came from. */
  readonly list: string;
  readonly score: number;
}

/** What the lines need of their Redis. */
export interface LineSurroundings {
  readonly nowMs: () => number;
  readonly rules: () => KeyRules | undefined;
  /** Whether a worker's book has this tag. */
  readonly isHeld: (tag: string) => boolean;
}

/** The members of a sorted set in the order of Redis, with their scores. */
export function inOrder(set: Iterable<readonly [string, number]>): readonly (readonly [string, number])[] {
  return [...set].sort(([one, first], [other, second]) => first - second || (one < other ? -1 : 1));
}

export function dueIn(set: ReadonlyMap<string, number>, upTo: number): readonly string[] {
  return inOrder([...set].filter(([, score]) => score <= upTo)).map(([member]) => member);
}
