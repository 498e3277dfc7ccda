import type { TraceHeaders } from '#core/reports/telemetry/trace.ts';
import type { RunFacts } from '#core/runs/workflow/decide/evaluate-conditions.ts';

/**
 * The settings that a Workflow gives its run, apart from the canvas. All except `run`, `maxParallel`, `noCache`,
 * `team`, `trace` and `origin` may change while the run is live.
 */
export interface RunSettings {
  /** No task is published. Tasks that were published earlier continue. */
  readonly suspended: boolean;
  readonly cancel: boolean;
  /** Whether handlers are cancelled too. Only together with `cancel`. Default: false. */
  readonly cancelHandlers?: boolean;
  /** Why the release that the run needs has failed. It cancels the run, which ends as `ReleaseFailed`. */
  readonly releaseFailure?: string | undefined;
  /** Whether a task that ends after the run's cancel counts as cancelled, because older code may have run it. */
  readonly discardsResults?: boolean | undefined;
  /** Counted from the beginning of the run. */
  readonly deadlineMs?: number | undefined;
  /** How much of `deadlineMs` was used up before the run began. Default: 0. */
  readonly waitedMs?: number;
  /** Maximum number of the canvas's tasks in flight at a time. Handlers do not count. */
  readonly maxParallel?: number | undefined;
  /** Each time this number is raised, the failed tasks run again in a new round, once the run has ended. */
  readonly retryFailed: number;
  /**
   * Whether such a round also retries the tolerated failures within maps, and everything after them. Default: false.
   */
  readonly retryItems?: boolean;
  /** Whether such a round restarts the elements whose `finally` has run. Default: false. */
  readonly retrySetup?: boolean;
  /** Whether tasks with `cache` run even if their result is cached. Default: false. */
  readonly noCache?: boolean;
  /** Whether results stay out of the `argsrepr` of the steps that get them. Default: false. */
  readonly hidesResults?: boolean;
  readonly run: RunFacts;
  /** The task id under which a client sent the canvas, or called the template. */
  readonly callId?: string;
  /** The team (`teamLabel`) whose runs share one fair part of each queue. Runs without a team share one part too. */
  readonly team?: string;
  /** The trace headers of whoever requested the run. Default: the run starts its own trace. */
  readonly trace?: TraceHeaders;
  /** The CronWorkflow and the WorkflowTemplate from which the run was created. */
  readonly origin?: { readonly schedule?: string | undefined; readonly template?: string | undefined };
}

/** Compares only settings that may change while a run lives. */
export function isSameSettings(one: RunSettings, other: RunSettings): boolean {
  const keys = [
    'suspended',
    'cancel',
    'cancelHandlers',
    'releaseFailure',
    'discardsResults',
    'deadlineMs',
    'retryFailed',
    'retryItems',
    'retrySetup',
  ] as const;
  return keys.every((key) => one[key] === other[key]) && (one.waitedMs ?? 0) === (other.waitedMs ?? 0);
}
