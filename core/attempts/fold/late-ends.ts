// Prevents an attempt from being counted twice. The operator abandons the attempts of an unresponsive worker and counts
// them as `Lost` or `Unknown`, but a worker that was only disconnected may report their real ends later.
import { attemptName, type EndedAttempt } from './recorded-attempt.ts';

/** How long an abandoned attempt is remembered. */
export const abandonedRetentionMs = 24 * 3_600_000;

export interface SortedEnds {
  /** The first end of each attempt. Only these are counted. */
  readonly first: readonly EndedAttempt[];
  /** Later ends of attempts that were already abandoned. */
  readonly late: readonly EndedAttempt[];
  /** The names of the newly abandoned attempts. */
  readonly givenUp: readonly string[];
}

/** Separates first ends from late ones. `before` has the names of the attempts that were abandoned earlier. */
export function sortEnds(ended: readonly EndedAttempt[], before: readonly string[]): SortedEnds {
  if (before.length === 0 && !ended.some(isAbandoned)) return { first: ended, late: [], givenUp: [] };
  const counted = new Set(before);
  const sorted = { first: [] as EndedAttempt[], late: [] as EndedAttempt[], givenUp: [] as string[] };
  for (const attempt of ended) {
    const name = attemptName(attempt);
    (counted.has(name) ? sorted.late : sorted.first).push(attempt);
    if (counted.has(name) || !isAbandoned(attempt)) continue;
    counted.add(name);
    sorted.givenUp.push(name);
  }
  return sorted;
}

function isAbandoned({ state }: EndedAttempt): boolean {
  return state === 'Lost' || state === 'Unknown';
}
