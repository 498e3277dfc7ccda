// Prevents an attempt from being counted twice. The operator abandons the attempts of an unresponsive worker and counts
// them as `Lost` or `Unknown`, but a worker that was only disconnected may report their real ends later.
import { attemptName, type EndedAttempt } from './recorded-attempt.ts';

/** How long an abandoned attempt is remembered. */
export const abandonedRetentionMs = 24 * 3_600_000;

export interface ClassifiedEnds {
  /** The first end of each attempt. Only these are counted. */
  readonly first: readonly EndedAttempt[];
  /** Later ends of attempts that were already abandoned. */
  readonly late: readonly EndedAttempt[];
  /** The names of the newly abandoned attempts. */
  readonly abandoned: readonly string[];
}

/** Separates first ends from late ones. `before` has the names of the attempts that were abandoned earlier. */
export function classifyEnds(ended: readonly EndedAttempt[], before: readonly string[]): ClassifiedEnds {
  if (before.length === 0 && !ended.some(isAbandoned)) return { first: ended, late: [], abandoned: [] };
  const counted = new Set(before);
  const classified = { first: [] as EndedAttempt[], late: [] as EndedAttempt[], abandoned: [] as string[] };
  for (const attempt of ended) {
    const name = attemptName(attempt);
    (counted.has(name) ? classified.late : classified.first).push(attempt);
    if (counted.has(name) || !isAbandoned(attempt)) continue;
    counted.add(name);
    classified.abandoned.push(name);
  }
  return classified;
}

function isAbandoned({ state }: EndedAttempt): boolean {
  return state === 'Lost' || state === 'Unknown';
}
