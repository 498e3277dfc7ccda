// The types of one call of a TypeScript task: the request that the task sees, its arguments, its possible outcomes, and
// the host through which it reaches the worker.
import type { JsonText } from '#core/base/json-text.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { BackgroundError } from '../errors/background-error.ts';
import type { RequestValues } from '../values/value-request.ts';

/**
 * What a task can read about the message that called it, like Celery's `request`. Every value can be sent to a thread.
 */
export interface TaskRequest {
  readonly id: string;
  readonly task: string;
  /** 0 for the first run. */
  readonly retries: number;
  readonly rootId: string;
  readonly parentId: string | null;
  readonly group: string | null;
  readonly groupIndex: number | null;
  readonly eta: string | null;
  readonly expires: string | null;
  readonly queue: string;
  readonly priority: number;
  readonly redelivered: boolean;
  /** Headers that Celery does not know. */
  readonly headers: Readonly<Record<string, unknown>>;
  /** `<workflow uid>/<step>/<member>`: the same for every attempt. Undefined outside a Workflow. */
  readonly key: string | undefined;
  /** The Celery nodename of the worker that runs the task. */
  readonly hostname: string;
}

/**
 * How a call's log is captured: `InMemory`, or the start time of the attempt if its lines also go into the journal
 * file.
 */
export type CallLogging = 'InMemory' | number;

export type PrintStream = 'stdout' | 'stderr';

/** One call of a task. */
export interface TaskCall {
  readonly request: TaskRequest;
  readonly argsText: JsonText;
  readonly kwargsText: JsonText;
  /** Set if the log of the attempt is stored. */
  readonly logging?: CallLogging | undefined;
  /** Set for a shared run of a batch, which has no arguments of its own: the calls whose items the function gets. */
  readonly members?: readonly TaskCall[] | undefined;
}

/** The decoded arguments of a call. */
export interface CallArguments {
  readonly args: readonly unknown[];
  readonly named: Readonly<Record<string, unknown>>;
}

/** The outcomes that a task's own code can cause. */
export type CallOutcome = Extract<
  Outcome,
  { kind: 'Succeeded' | 'Failed' | 'Retried' | 'Ignored' | 'Requeued' | 'NotRegistered' }
>;

/** What a shared run ends with if its function has returned: an outcome for each call, and no result of its own. */
export interface BatchOutcome extends Extract<Outcome, { kind: 'Succeeded' }> {
  readonly calls: readonly CallOutcome[];
}

export function isBatchOutcome(outcome: Outcome): outcome is BatchOutcome {
  return 'calls' in outcome;
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** What a running task can request from its worker. */
export interface CallHost {
  updateState(state: string, metaText: JsonText): Promise<void>;
  log(level: LogLevel, message: string, fields: Readonly<Record<string, unknown>>): void;
  /**
   * Receives what the task writes to stdout and stderr, if its log is stored. With `stream`, the worker has to write it
   * there.
   */
  print?(text: string, stream?: PrintStream): void;
  /**
   * Aborts when the task should stop: at a time limit, when it is revoked, or when its message no longer belongs to
   * this worker.
   */
  signal(): AbortSignal;
  /**
   * Reports that the call fails because of an error outside its promise. Its code may still run after the call has
   * ended.
   */
  abandon(): void;
  /** Reports an uncaught error that came too late to fail the call. */
  reportBackgroundError(error: BackgroundError): void;
  readonly requestValues?: RequestValues | undefined;
  /** Reports that the large values in the arguments have been fetched, and that the task's code starts. */
  hasValues?(args: CallArguments): void;
}
