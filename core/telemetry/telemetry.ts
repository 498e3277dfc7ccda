import type { EndedAttempt } from '../attempts/fold/recorded-attempt.ts';
import type { Charges } from '../cost/charges.ts';
import type { WorkflowStatus } from '../resources/workflow-status.ts';
import type { GuessOutcome } from '../scaling/ahead/guess.ts';
import type { SlotState } from '../workflow/state/slots.ts';

/** An object of the cluster that events belong to. */
export interface NamespacedName {
  readonly namespace: string;
  readonly name: string;
}

export const taskOutcomes = ['succeeded', 'failed', 'retried', 'lost', 'cancelled'] as const;

export type TaskOutcome = (typeof taskOutcomes)[number];

/** What one turn of a run did with the cache: its calls, and then its entries. */
export type CacheUse = Readonly<Record<'hit' | 'miss' | 'bypassed' | 'stored' | 'refused' | 'evicted', number>>;

/**
 * What the operator tells about its own work, each event where it happens. Whoever listens must be quick and must not
 * throw: some events come ten thousand times a second. So their facts are arguments, not objects made for one call.
 */
export interface Telemetry {
  /** Messages of Workflows were sent to a TaskQueue. */
  tasksSent(queue: NamespacedName, count: number): void;
  /** An attempt ended. `seconds`: since it was sent; undefined when that is not known. */
  taskEnded(queue: NamespacedName, outcome: TaskOutcome, seconds: number | undefined): void;
  /** An attempt ended whose worker had said when it began. */
  taskRan(queue: NamespacedName, waitedSeconds: number, ranSeconds: number): void;
  /** Attempts of tasks of any client were read from the record. Each comes once. */
  attemptsEnded(namespace: string, task: string, attempts: readonly EndedAttempt[]): void;
  /** A part of the record of attempts was read, and had so many gaps. */
  recordRead(namespace: string, gaps: number): void;
  /** Time of pods was booked. Each millisecond comes once. */
  costBooked(namespace: string, charges: Charges): void;
  cacheUsed(namespace: string, use: CacheUse): void;
  /** The status of a Workflow was written over an earlier one, if it had one. */
  statusWritten(namespace: string, status: WorkflowStatus, earlier: WorkflowStatus | undefined): void;
  /** The depths of the queues of one connection were read. */
  depthsRead(namespace: string, seconds: number): void;
  /** So many calls in a TaskQueue were merged into equal ones. */
  callsMerged(queue: NamespacedName, count: number): void;
  /** `count` messages in a TaskQueue lacked the key of `perKey` or `unique`. */
  keysMissing(queue: NamespacedName, count: number): void;
  /** A Workflow ended in this state, `seconds` after its begin. */
  workflowEnded(namespace: string, state: string, seconds: number): void;
  /** Workers of a pool reported what they did since their last report. */
  workDone(pool: NamespacedName, done: { readonly ended: number; readonly workedMs: number }): void;
  /** The number of pods of a pool was changed. */
  poolScaled(pool: NamespacedName, direction: 'up' | 'down', reason: string): void;
  /** Pods that a pool had for expected work got it, or were given up. */
  guessEnded(pool: NamespacedName, outcome: GuessOutcome): void;
  /** A controller has looked at one object. */
  reconciled(controller: string, outcome: 'done' | 'failed', seconds: number): void;
  /** The API server answered, or did not: then `code` is undefined. */
  apiAnswered(method: string, code: number | undefined): void;
  /** Objects of this kind are watched from now on. */
  watchBegan(resource: string): void;
  /** A watch or a list failed and begins anew. */
  watchFailed(resource: string): void;
  /** A watch reported a write of the operator, `seconds` after the answer to it. */
  watchLagged(resource: string, seconds: number): void;
}

const ignored = (): void => undefined;

/** For programs and tests that nobody observes. */
export const noTelemetry: Telemetry = {
  tasksSent: ignored,
  taskEnded: ignored,
  taskRan: ignored,
  attemptsEnded: ignored,
  recordRead: ignored,
  costBooked: ignored,
  cacheUsed: ignored,
  statusWritten: ignored,
  depthsRead: ignored,
  callsMerged: ignored,
  keysMissing: ignored,
  workflowEnded: ignored,
  workDone: ignored,
  poolScaled: ignored,
  guessEnded: ignored,
  reconciled: ignored,
  apiAnswered: ignored,
  watchBegan: ignored,
  watchFailed: ignored,
  watchLagged: ignored,
};

/** How an attempt ended, by the state of its slot afterwards. A slot that waits again has lost its worker. */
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
