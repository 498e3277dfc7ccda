// The defaults and limits of a CronWorkflow.

/** How many ended Workflows are retained, and how many backfill runs may be active. Not written into stored specs. */
export const scheduleDefaults = { succeeded: 3, failed: 3, backfillRunning: 1 } as const;

export const scheduleLimits = {
  failureCharacters: 600,
  /**
   * Maximum number of active runs of one schedule. Its backfill may have the same number again. The status lists them
   * all.
   */
  running: 100,
  /** Maximum number of missed runs that `missed: All` catches up on. */
  madeUp: 100,
} as const;
