/** An operation that a dashboard user can perform on an object, such as Cancel or Pause. `ActionButtons` renders it. */
export interface Action {
  readonly label: string;
  /** The confirmation prompt, for an action that cannot be undone. */
  readonly question?: string;
  /** The explanation that the dialog shows below the prompt. */
  readonly note?: string;
  readonly isDangerous?: boolean;
  /** The equivalent shell command, if there is one. */
  readonly command: string | undefined;
  /** Performs the action. A long-running action calls `report` with its progress. */
  readonly run: (report?: (progress: string) => void) => Promise<void>;
}
