// The interface through which the CLI shows the progress of a run. It is implemented as a live tree, as plain lines,
// and as a quiet display.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { LogEntry } from './log-line.ts';
import type { ShownState } from './shown-state.ts';

/** The current status of a run, and the state of each element by path. */
export interface RunSnapshot {
  readonly status: WorkflowStatus;
  readonly states: ReadonlyMap<string, ShownState>;
}

/** Shows a run while it is in progress. */
export interface RunDisplay {
  /** Signals that the run has changed. It is cheap to call often. */
  show(): void;
  log(entry: LogEntry): void;
  /** Prints a message from the CLI itself. */
  say(text: string): void;
  /** Shows the final state, and restores the terminal. */
  end(): void;
}
