// The interface between the worker and the runners that execute task calls: in the main thread, in a worker thread or
// in a child process.
import type { JsonText } from '#core/base/json-text.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { CallArguments, LogLevel, TaskCall } from '../../tasks/calls/call.ts';
import type { StopReason } from '../../tasks/errors/stop-error.ts';
import type { TaskInfo } from '../../tasks/task-options.ts';
import type { RequestValues } from '../../tasks/values/value-request.ts';

/** Joins single calls into one run of their function. */
export interface RunsBatch {
  /** A runner must call this synchronously. `run` runs the call alone, or a part of the batch that begins with it. */
  join(call: TaskCall, support: CallSupport, run: CallRunner['run']): Promise<Outcome>;
}

/** What the worker offers to a call while it runs. */
export interface CallSupport {
  /** Set for a call of a batch, which its runner has to join instead of running the call. */
  readonly batch?: RunsBatch | undefined;
  /** Reports that the call's code starts now, which starts its time limits. */
  begin(): void;
  readonly requestValues?: RequestValues;
  /**
   * Reports that a call has finished fetching its large values; its time limits start only now. Only a call in the main
   * thread passes the arguments.
   */
  hasValues?(given?: CallArguments): void;
  /** Stores a custom state of the task. A failure to store it is logged, not thrown. */
  updateState(state: string, metaText: JsonText): Promise<void>;
  log(level: LogLevel, message: string, fields: Readonly<Record<string, unknown>>): void;
  /** Adds what the call wrote to stdout or stderr to the attempt's stored log. */
  print?(text: string): void;
  /** Aborts when the task should stop. The name of its reason is a `StopReason`. */
  signal(): AbortSignal;
  /** Whether the task was revoked with `terminate`. A call that has not begun yet must not begin then. */
  isRevoked(): boolean;
  /** Registers a callback for when the call should stop. It runs immediately if that moment has passed. */
  onStop(call: (reason: StopReason) => void): void;
  /**
   * Registers a callback that has to kill the call, whatever its code does. It runs immediately if the call is already
   * to be killed.
   */
  onKill(call: () => void): void;
  /** Reports that the call's code may run until `stopped` resolves, even if the call is killed before. */
  runsUntil?(stopped: Promise<unknown>): void;
}

/** Runs calls of tasks. `run` never rejects. */
export interface CallRunner {
  run(call: TaskCall, support: CallSupport): Promise<Outcome>;
  /** Ends the runner and all calls that still run. */
  close(): Promise<void>;
}

/** The tasks of this worker, by name. */
export type TaskInfos = ReadonlyMap<string, TaskInfo>;
