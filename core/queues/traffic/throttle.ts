// The data of `spec.throttle`, with which a queue finds the rate that an API allows: its settings in Redis, what a
// worker reports about a call, and what the operator reads. `io/brokers/throttling/report-call.lua` makes the decisions.

export const throttleDefaults = { statusCodes: [429], maxPauseMs: 300_000, giveUpAfterMs: 3_600_000 } as const;

/** A call ends with its error when it has been refused this often while other calls succeeded. */
export const MAX_LONE_REFUSALS = 5;

/** An error of a class with this name is always a refusal. Both runtimes have such a class for tasks to raise. */
export const tooManyRequestsClass = 'TooManyRequests';

export interface ThrottleSettings {
  /** Without their modules. */
  readonly classes: readonly string[];
  readonly statusCodes: readonly number[];
  readonly maxPauseMs: number;
  readonly giveUpAfterMs: number;
}

/** The end of one call, or of the calls that ran as one batch. */
export interface CallReport {
  readonly queue: string;
  readonly task: string;
  /** `<id>.<retries>` of each call. */
  readonly calls: readonly string[];
  readonly elapsedMs: number;
  /** False if a call must not run twice. */
  readonly mayReturn: boolean;
  /** Absent after a success. */
  readonly error?: {
    /** The name of its class, and then those of the base classes. */
    readonly classes: readonly string[];
    readonly status?: number | undefined;
    readonly retryAfterMs?: number | undefined;
  };
}

/** A queue that has paused lately. The times are those of its Redis. */
export interface Throttled {
  /** The name of the error's class, and its HTTP status if it has one. */
  readonly error: string;
  readonly sinceMs: number;
  /** Absent while no pause is in effect. */
  readonly pausedUntilMs?: number;
  /** Set with `perKey`, where only the refused keys wait. */
  readonly isByKey?: true;
}
