// What a worker of either runtime reports in its lease about loading the user's code.

export interface StartupReport {
  /** Since when a process or thread has been loading, by the worker's clock. Quick loads are not reported. */
  readonly loadingSinceMs?: number;
  /** The slots that take no task until then. */
  readonly loadingSlots?: number;
  /** What failed while loading, or made the worker load repeatedly. Text from the user's code comes after the first `: `. */
  readonly startupError?: string;
}

/** Precedes such an error in the termination message of a worker that has exited because of it. */
export const startupFailedPrefix = 'StartupFailed: ';

/** Removes the text that came from the user's code. */
export function withoutUserText(startupError: string): string {
  return startupError.replace(/: .*/s, '');
}
