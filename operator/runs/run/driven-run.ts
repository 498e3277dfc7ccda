import type { Observation } from '#core/workflow/decide/observation.ts';
import type { LiveRun } from './live-run.ts';

/** A run and its driver, as they appear to the code that finds out what became of its messages. */
export interface DrivenRun {
  readonly run: LiveRun;
  /** Takes in an observation. A turn follows soon. */
  observe(observation: Observation): void;
  /** Asks for a turn, because something that the run depends on may have changed. */
  schedule(): void;
}
