// Data types of backpressure: what each team and run holds in a queue, and how many more messages a run wants to
// publish there. Permits, each the right to publish one message, are distributed fairly from these.
import type { SlidingWindowCounter } from './sliding-window-counter.ts';

/** The runs that share one fair part of a queue. */
export interface Team {
  readonly name: string;
  /** The permits that its runs hold, in flight or reserved. */
  held: number;
  runs: number;
  /** The number of its runs that hold any permit. */
  busyRuns: number;
}

/** One run's usage of one queue. */
export interface RunUsage {
  readonly run: string;
  readonly team: Team;
  /** The run's requests, by priority. */
  readonly bids: Map<number, Bid>;
  /** The number of its messages that wait or run. */
  inFlight: number;
  /** The number of permits that are reserved for it. */
  allotted: number;
  /** The tasks that ended within the last second. */
  readonly recentlyEnded: SlidingWindowCounter;
}

/** What one run wants to publish to one queue at one priority. */
export interface Bid {
  readonly part: RunUsage;
  readonly priority: number;
  /** Attempts that are due and not granted. */
  wanted: number;
  /** How many of the wanted attempts have a permit that is reserved until the run claims it. */
  allotted: number;
  allottedAtMs: number;
}

export function heldBy({ inFlight, allotted }: RunUsage): number {
  return inFlight + allotted;
}
