// The interface through which the operator's code reports events for metrics, such as a task that ended or a pool that
// was scaled, without depending on Prometheus. Also has a no-op implementation.
import type { KeptStatus } from '#core/resources/trimmed.ts';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { Charges } from '../cost/charges.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { PredictionOutcome } from '#core/pools/scaling/ahead/prediction.ts';
import type { SlotState } from '#core/runs/workflow/state/slots.ts';

/** The Kubernetes object to which an event belongs. */
export interface NamespacedName {
  readonly namespace: string;
  readonly name: string;
}

export const taskOutcomes = ['succeeded', 'failed', 'retried', 'lost', 'cancelled'] as const;

export type TaskOutcome = (typeof taskOutcomes)[number];

/** What one pass of a run did with the cache: the outcomes of its calls, and then those of its entries. */
export type CacheUsage = Readonly<Record<'hit' | 'miss' | 'bypassed' | 'stored' | 'refused' | 'evicted', number>>;

/**
 * The events that the operator reports about its own work, each from the code where it happens. Implementations must be
 * fast and must not throw, because some events occur ten thousand times a second. For the same reason their data is
 * passed as arguments, not in objects allocated for one call.
 */
export interface Telemetry {
  /** Messages of Workflows were sent to a TaskQueue. */
  tasksSent(queue: NamespacedName, count: number): void;
  /** An attempt ended. `seconds` is the time since it was sent, or undefined if that is unknown. */
  taskEnded(queue: NamespacedName, outcome: TaskOutcome, seconds: number | undefined): void;
  /** An attempt ended whose worker had reported when it began. */
  taskRan(queue: NamespacedName, waitedSeconds: number, ranSeconds: number): void;
  /** Ended attempts, whoever sent their tasks, were read from the attempt record. Each is reported once. */
  attemptsEnded(namespace: string, task: string, attempts: readonly EndedAttempt[]): void;
  /** A part of the attempt record was read, in which `gaps` gaps were found. */
  recordRead(namespace: string, gaps: number): void;
  /** The time of pods was charged. Each millisecond is reported once. */
  costCharged(namespace: string, charges: Charges): void;
  cacheUsed(namespace: string, use: CacheUsage): void;
  /** The status of a Workflow was written. `earlier` is the status that it replaced, if any. */
  statusWritten(namespace: string, status: WorkflowStatus, earlier: KeptStatus | undefined): void;
  /** The depths of the queues of one connection were read. */
  depthsRead(namespace: string, seconds: number): void;
  /** `count` calls in a TaskQueue were merged as duplicates of others. */
  callsMerged(queue: NamespacedName, count: number): void;
  /** `count` messages in a TaskQueue lacked the key of `perKey` or `unique`. */
  keysMissing(queue: NamespacedName, count: number): void;
  /** A Workflow ended in this state, `seconds` after it began. */
  workflowEnded(namespace: string, state: string, seconds: number): void;
  /** Ended runs are missing from the past runs, or will be missing from their archive. */
  pastRunsLost(namespace: string, count: number): void;
  /** Workers of a pool reported what they did since their last report. */
  workDone(pool: NamespacedName, done: { readonly ended: number; readonly workedMs: number }): void;
  /** The number of pods of a pool was changed. */
  poolScaled(pool: NamespacedName, direction: 'up' | 'down', reason: string): void;
  /** The pods of a prediction (`startAhead`) received their work, or were released. */
  predictionEnded(pool: NamespacedName, outcome: PredictionOutcome): void;
  /** A controller has reconciled one object. */
  reconciled(controller: string, outcome: 'done' | 'failed', seconds: number): void;
  /** A request to the API server ended. `code` is undefined if there was no response. */
  apiResponded(method: string, code: number | undefined): void;
  /** Objects of this kind are watched from now on. */
  watchBegan(resource: string): void;
  /** A watch or a list failed, and is restarted. */
  watchFailed(resource: string): void;
  /** A watch delivered one of the operator's own writes, `seconds` after the API server's response to that write. */
  watchLagged(resource: string, seconds: number): void;
}

const noop = (): void => undefined;

/** A no-op implementation, for programs and tests without metrics. */
export const noTelemetry: Telemetry = {
  tasksSent: noop,
  taskEnded: noop,
  taskRan: noop,
  attemptsEnded: noop,
  recordRead: noop,
  costCharged: noop,
  cacheUsed: noop,
  statusWritten: noop,
  depthsRead: noop,
  callsMerged: noop,
  keysMissing: noop,
  workflowEnded: noop,
  pastRunsLost: noop,
  workDone: noop,
  poolScaled: noop,
  predictionEnded: noop,
  reconciled: noop,
  apiResponded: noop,
  watchBegan: noop,
  watchFailed: noop,
  watchLagged: noop,
};

/**
 * Returns how an attempt ended, from its state slot afterwards. A slot that is waiting again has lost its worker.
 */
export function taskOutcomeOf(state: SlotState): TaskOutcome {
  switch (state) {
    case 'Succeeded':
      return 'succeeded';
    case 'Scheduled':
      return 'retried';
    case 'Waiting':
    case 'Lost':
      return 'lost';
    case 'Cancelled':
      return 'cancelled';
    default:
      return 'failed';
  }
}
