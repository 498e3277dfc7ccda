// What workers and the operator share about the ejection of broken pods. `io/brokers/ejection/report-health.lua` makes
// the decisions.

export const healthReportLimits = {
  intervalMs: 1_000,
  pausedIntervalMs: 100,
  /** An idle worker reports only to stay known to its siblings. */
  idleIntervalMs: 60_000,
  /** After a failed report, tasks do not wait for another one for this long. */
  backoffMs: 5_000,
  retriedCalls: 500,
  /** How many calls of its failing task an ejected pod holds, in order to reach the other tasks behind them. */
  skippedCalls: 50,
} as const;

/** The value of a cordon that an ejected pod has set itself. Scale-in neither counts nor lifts it. */
export const ejectionCordon = 'ejected';

export const ejectionStates = ['Ejected', 'Restarting', 'Probation', 'Readmitted', 'Deleted'] as const;
export const ejectionReasons = ['RepeatedFailures', 'FatalError'] as const;

/** The latest ejection of a pod, as Redis has it. `status.ejections` of a WorkerPool describes the fields. */
export interface StoredEjection {
  readonly state: (typeof ejectionStates)[number];
  readonly reason: (typeof ejectionReasons)[number];
  readonly task: string;
  readonly errorType: string;
  readonly error: string;
  readonly atMs: number;
  readonly untilMs: number;
  readonly count: number;
  readonly restarts: number;
}

/** Whether the pod is out of service at present. */
export function isEjected(ejection: Pick<StoredEjection, 'state'> | undefined): boolean {
  return ejection?.state === 'Ejected' || ejection?.state === 'Restarting';
}

/** Returns undefined for a record that would make the pool's status invalid. */
export function decodeEjection(text: string): StoredEjection | undefined {
  try {
    const { state, reason, task, errorType, error, atMs, untilMs, count, restarts } = JSON.parse(
      text,
    ) as StoredEjection;
    const isValid =
      ejectionStates.includes(state) &&
      ejectionReasons.includes(reason) &&
      [task, errorType, error].every((each) => typeof each === 'string') &&
      [atMs, untilMs, count, restarts].every((each) => Number.isSafeInteger(each) && each >= 0);
    return isValid ? { state, reason, task, errorType, error, atMs, untilMs, count, restarts } : undefined;
  } catch {
    return undefined;
  }
}
