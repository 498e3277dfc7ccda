/** Classifies settlements, to decide whether a later copy of their message may run. */

import { failedReason } from '#core/execution/failed-letter.ts';
import type { Settlement } from '../../broker.ts';

export function isOnlyRelease({ publications, results }: Settlement): boolean {
  return publications.length === 0 && results.length === 0;
}

/** Somebody may send a dead letter again. That of a failed task then comes as a new call, which no note holds back. */
export function isOver({ deadLetters }: Settlement): boolean {
  return deadLetters.every(({ reason }) => reason === failedReason);
}
