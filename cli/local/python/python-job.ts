// The types that the local Python worker exchanges with the Python processes that run its tasks. A job is one delivery
// of a task message to such a process.

/** A task message, as `python/arpeggio_local/runner.py` receives it. */
export interface Job {
  readonly tag: string;
  readonly queue: string;
  readonly text: string;
  /** How many times its task has requeued the message. */
  readonly requeues: number;
  /** The process of its batch has died, so it joins no further batch. */
  readonly runsAlone?: true;
}

/** The fields that Python has decoded from a message. It sends them to ask whether the task may start. */
export interface JobBegin {
  readonly tag: string;
  readonly id: string;
  readonly task: string;
  /** The id of the step that waits for this task, if the task is part of a replacement (`self.replace()`). */
  readonly stepId: string | null;
  readonly etaMs: number | null;
  /** The task's `rate_limit`, or 0 if it has none. */
  readonly perSecond: number;
  readonly softSeconds: number | null;
  readonly hardSeconds: number | null;
}

/** A due job that is to run in the batch of the job with the tag `first`. */
export interface JobJoin extends JobBegin {
  readonly first: string;
}

export type BeginDecision =
  | { readonly does: 'Run' | 'Wait' | 'Revoke' }
  /** The task already succeeded on a cluster, and `result` is the JSON that it returned. */
  | { readonly does: 'Replay'; readonly result: string };

export interface JobEnd {
  readonly tag: string;
  readonly id: string;
  readonly task: string;
  readonly isOfWorkflow: boolean;
  /** One of the values of `AttemptState`. */
  readonly state: string;
  readonly error?: string | null;
  readonly traceback?: string | null;
  readonly requeue?: boolean;
}

/** Why the process of a task ended. */
export type ExitCause =
  | { readonly how: 'Terminated'; readonly signal: number }
  | { readonly how: 'TimedOut'; readonly seconds: number }
  | { readonly how: 'Lost' };

/**
 * Controls the processes that run tasks. Without it, time limits are not enforced and running tasks cannot be stopped.
 */
export interface JobProcesses {
  /** Sets the number of jobs that are due and have no process. */
  setDemand(count: number): void;
  /** Called when a process requests a job. Returns false if that process is being stopped. */
  onJobRequest(pid: number): boolean;
  /** Raises `SoftTimeLimitExceeded` in a process. */
  raiseSoftTimeLimit(pid: number): void;
  /** Asks a process to exit, and kills it after `graceMs`. */
  stop(pid: number, graceMs: number): void;
  /** Has Python report the end of a job whose own process has died. */
  reportDeadJob(job: Job, fate: ExitCause & { readonly pid: number; readonly status: string }): void;
}
