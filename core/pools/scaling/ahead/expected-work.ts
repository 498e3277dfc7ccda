// The types of a forecast: the tasks that will become due in a queue, from timers, schedules or the timings of earlier
// runs, and the current tasks that will end. Pools with `startAhead` start pods from it.

/** Why work is expected. All sources except `History` give an exact time. */
export type WorkSource = 'Timer' | 'DelayedMessage' | 'Schedule' | 'Beat' | 'History';

/**
 * Tasks that are not due yet, and will become due at the same moment. Times are milliseconds by the operator's clock.
 */
export interface ExpectedWork {
  /** A stable id, which is the same for every operator and does not change with the expected time. */
  readonly id: string;
  /** See `queueKey`. */
  readonly queue: string;
  readonly source: WorkSource;
  /** A description for users, such as `train of Workflow nightly-1`. */
  readonly work: string;
  readonly atMs: number;
  readonly tasks: number;
  /** When the tasks will have ended. Absent while unknown. */
  readonly untilMs?: number | undefined;
  /** How long after `atMs` the first of the tasks expires. Absent or `Infinity` if none does. */
  readonly expiresAfterMs?: number | undefined;
  /** Set if an earlier step is taking longer than in any past run. `atMs` is then only the earliest possible time. */
  readonly isLate?: boolean;
  readonly workflow?: string;
  /** Present for a run that has begun. */
  readonly step?: { readonly run: string; readonly step: number; readonly task: string };
}

/** Tasks of a run that count as demand now, and will have ended at `atMs`. */
export interface EndingWork extends Pick<ExpectedWork, 'queue' | 'atMs' | 'tasks'> {
  readonly workflow: string;
  readonly isLate: boolean;
}

export interface Forecast {
  readonly expected: readonly ExpectedWork[];
  readonly ending: readonly EndingWork[];
}

export const noForecast: Forecast = { expected: [], ending: [] };

/** Identifies a queue within its namespace, by its connection and its name in the broker. */
export function queueKey(connection: string, queueName: string): string {
  return `${connection}/${queueName}`;
}
