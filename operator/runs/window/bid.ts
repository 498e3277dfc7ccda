import type { RecentCount } from './recent-count.ts';

/** All runs of a queue that share one part of it. */
export interface Team {
  readonly name: string;
  /** What its runs hold. */
  held: number;
  runs: number;
  /** Those that hold anything. */
  busyRuns: number;
}

/** One run's part in one queue. */
export interface Part {
  readonly run: string;
  readonly team: Team;
  /** By priority. */
  readonly bids: Map<number, Bid>;
  /** Messages that wait or run. */
  inFlight: number;
  /** Places that are reserved for it. */
  allotted: number;
  /** Within the last second. */
  readonly endedLately: RecentCount;
}

/** What one run wants to publish to one queue at one priority. */
export interface Bid {
  readonly part: Part;
  readonly priority: number;
  /** Attempts that are due and not granted. */
  wanted: number;
  /** How many of the wanted attempts have a place that is reserved until the run asks for it. */
  allotted: number;
  allottedAtMs: number;
}

export function heldBy({ inFlight, allotted }: Part): number {
  return inFlight + allotted;
}
