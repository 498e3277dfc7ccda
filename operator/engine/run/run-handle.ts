import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import type { LiveRun } from './live-run.ts';

/**
 * The part of `RunDriver` that result delivery, polls for results, and timers need: they read the run, report what
 * happened to its tasks, and wake it.
 */
export interface RunHandle {
  readonly run: LiveRun;
  /** Queues an observation about a task. A pass follows soon. */
  observe(observation: Observation): void;
  /** Schedules a pass, because something that the run depends on may have changed. */
  schedule(): void;
}
