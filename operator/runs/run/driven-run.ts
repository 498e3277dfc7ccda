import type { Observation } from '#core/workflow/decide/observation.ts';
import type { LiveRun } from './live-run.ts';

/** What the code that finds out what became of messages needs of a run. */
export interface WatchedRun extends Pick<LiveRun, 'identity' | 'plan' | 'view' | 'nowTicks' | 'routeOf' | 'queueOf'> {
  readonly outbox: Pick<LiveRun['outbox'], 'holds' | 'withhold'>;
  readonly given: Pick<LiveRun['given'], 'revokeOf'>;
}

export type WatchedDriver = DrivenRun<WatchedRun>;

/** A run and its driver, as they appear to the code that finds out what became of its messages. */
export interface DrivenRun<Run extends WatchedRun = LiveRun> {
  readonly run: Run;
  /** Takes in an observation. A turn follows soon. */
  observe(observation: Observation): void;
  /** Asks for a turn, because something that the run depends on may have changed. */
  schedule(): void;
}
