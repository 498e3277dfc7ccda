/** The exit codes of `arpeggio`. Scripts may rely on them. */
export const exitCodes = {
  /** The workflow succeeded, or the checked files are valid. */
  Succeeded: 0,
  /** The workflow failed. */
  Failed: 1,
  /** The command line, a file or a task module cannot be used; nothing was run. */
  Unusable: 2,
  /** `--timeout` expired. timeout(1) uses the same code. */
  TimedOut: 124,
  /** Cancelled by Ctrl-C, or by `cancel` in the spec. */
  Cancelled: 130,
  /** Cancelled by SIGTERM. */
  Terminated: 143,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** A usage error: the command cannot run with these arguments or files. The message says why, and how to fix it. */
export class Unusable extends Error {
  override readonly name = 'Unusable';
}
