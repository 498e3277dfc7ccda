// The interface for reading the history of ended runs page by page, latest first, and for deleting a run. Redis and
// PostgreSQL implement it.
import type { PastDetails, PastSummary } from '#core/runs/history/past-run.ts';

/** A run's sort key in the history, which also serves as the paging cursor. */
export interface PastRunKey {
  readonly uid: string;
  readonly endedAtMs: number;
}

export interface StoredSummary extends PastRunKey {
  readonly summary: PastSummary;
}

/** Which runs a reader needs. It is only a hint: a store may return other runs as well. */
export interface RunHint {
  /** The name of their Workflow. */
  readonly workflow?: string | undefined;
  /** The name of their template or schedule. */
  readonly source?: string | undefined;
}

/** A text that the stored summary of each run with this `source` contains, so that others need not be parsed. */
export function summaryTextOf({ source }: RunHint): string {
  return source === undefined ? '' : `:${JSON.stringify(source)}`;
}

/** The ended runs of one namespace. */
export interface HistoryStore {
  /** Returns up to `limit` runs that follow `last` in the order of `latestFirst`. Empty if there are no more. */
  pageAfter(last: PastRunKey | undefined, limit: number, hint?: RunHint): Promise<readonly StoredSummary[]>;
  /** Returns empty lists if the run is not stored. */
  details(uid: string): Promise<PastDetails>;
  /**
   * Replaces a run with a tombstone, because its record may be on its way to this store. Only a record that ends after
   * `deletedAtMs`, as after `retryFailed`, replaces the tombstone. The limits of the history also apply to tombstones.
   */
  remove(uid: string, deletedAtMs: number): Promise<void>;
}

/** Sorts the latest run first. Ties are broken by UID, the greater one first. */
export function latestFirst(one: PastRunKey, other: PastRunKey): number {
  if (one.endedAtMs !== other.endedAtMs) return other.endedAtMs - one.endedAtMs;
  return one.uid === other.uid ? 0 : one.uid > other.uid ? -1 : 1;
}
