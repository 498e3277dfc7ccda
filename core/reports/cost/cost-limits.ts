// The intervals and retention limits of cost accounting, which attributes the time of pods' worker slots and GPUs to
// runs and pools.

const minuteMs = 60_000;

export const costLimits = {
  /** Maximum idle time before one task that is charged to the task's run. */
  claimMs: 30 * minuteMs,
  /** Interval at which the time of idle pods is charged. */
  chargeIdleIntervalMs: minuteMs,
  /** How long the account of a deleted pod is retained, so that late events of its worker are not counted twice. */
  closedRetentionMs: 60 * minuteMs,
  /** How many of a run's most expensive steps are stored, and how many are shown. */
  storedSteps: 200,
  shownSteps: 50,
  /** Number of days for which the totals of pools are retained. */
  days: 93,
  /** A run that took less time or used less than this gets no cost in its status. */
  minShownMs: 1_000,
} as const;

export const dayMs = 24 * 60 * minuteMs;

/** Returns the UTC day that contains `atMs`, in days since 1970. */
export function dayOf(atMs: number): number {
  return Math.floor(atMs / dayMs);
}
