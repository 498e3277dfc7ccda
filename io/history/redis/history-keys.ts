import type { PastRunKey } from '../history-store.ts';

/**
 * The Redis keys of a namespace's history of ended runs. They must never change, because they may hold years of runs.
 */
export function historyKeys(prefix: string, namespaceUid: string) {
  const base = `${prefix}arp:past:${namespaceUid}:`;
  return {
    ended: `${base}ended`,
    runs: `${base}runs`,
    details: `${base}details`,
    times: `${base}times`,
    shapes: `${base}shapes`,
    /** A set of the runs that PostgreSQL does not have yet. */
    uncopied: `${base}uncopied`,
    /** The number of runs that were deleted before PostgreSQL had them. */
    lost: `${base}lost`,
  } as const;
}

/**
 * A run's member in the set `uncopied`. It includes the end time, so that a run that ends again after `retryFailed` is
 * copied again.
 */
export function uncopiedName({ uid, endedAtMs }: PastRunKey): string {
  return `${uid} ${endedAtMs}`;
}
