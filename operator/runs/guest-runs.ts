import type { Observation } from '#core/workflow/decide/observation.ts';
import type { GivenIds } from './given-ids/given-ids.ts';
import type { Router } from './ports/route.ts';
import type { RunPorts } from './ports/run-ports.ts';
import type { Shards } from './ports/shards.ts';
import type { StoreClock } from './ports/store-clock.ts';
import type { WatchedDriver } from './run/driven-run.ts';
import type { SentTimes } from './run/reported-tasks.ts';
import type { Window } from './window/window.ts';

/**
 * Runs that somebody else drives beside an engine. They share its window, and hear of their tasks as its own runs do.
 * The small runs are such guests.
 */
export interface GuestRuns {
  find(run48: string): WatchedDriver | undefined;
  /** The runs whose results and messages each sweep looks for. */
  watched(): Iterable<WatchedDriver>;
  /** Asks that `watched` has the run of this task. */
  suspect(taskId: string): void;
  /** Tasks whose time has not come, by queue. */
  scheduled(): ReadonlyMap<string, number>;
  /** The window has places for them. */
  noteRoom(): void;
  /** `hasMissed`: announcements were lost before this sweep, or the server may be another one. */
  noteSweep(hasMissed: boolean): void;
  /** Called when the engine begins any run. If it was a guest, returns what the store does not have of it. */
  passOn(uid: string): PassedOn | undefined;
  /** The engine closes. */
  close(): void;
}

export interface PassedOn {
  /** What was heard and not decided on. */
  readonly heard: readonly Observation[];
  readonly sentTimes: SentTimes | undefined;
}

/** What an engine shares with its guests. */
export interface Host extends RunPorts {
  readonly window: Window;
  readonly givenIds: GivenIds;
  readonly storeClock: StoreClock;
  readonly shards: Shards;
  /** Wraps a router, so that the engine listens to the workers that it leads to. */
  readonly listeningFor: (router: Router) => Router;
  /** Whether the engine has this run, or has found it in its store. */
  readonly hasRun: (uid: string) => boolean;
  /** Asks for a look at the results of all runs. */
  readonly sweepSoon: () => void;
  /** Makes these the guests of the engine, in place of any others. */
  readonly welcome: (guests: GuestRuns | undefined) => void;
}
