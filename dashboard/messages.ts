// The types that the dashboard's server sends to the browser: the session, and the rows of the live lists. Rows are
// flat and small, because the page may hold 10,000 of them. The page reads single objects, logs and dead letters from
// the Kubernetes API instead, through the server and with the user's own token.

import type { ObservedPool, ObservedQueue, ObservedRun } from '#core/reports/why/why.ts';
import type { RunDescription } from '#core/resources/workflow/run-title.ts';

/** The signed-in user, and what they may see and change. */
export interface Session {
  readonly user: string;
  /** The namespaces in which the user may list Workflows, TaskQueues or WorkerPools. */
  readonly namespaces: readonly string[];
  readonly version: string;
  /** For each live list, those of `namespaces` in which the user may not list its objects. */
  readonly unlisted?: Readonly<Partial<Record<Topic, readonly string[]>>>;
  /**
   * For each kind, the namespaces in which the user may change its objects, or resend dead letters. The page hides the
   * actions that are not permitted. If this field is absent, it offers them all and shows any error. `poolSizes` is the
   * permission for `kubectl scale`, and `newWorkflows` the permission to create Workflows.
   */
  readonly mayChange?: Readonly<
    Partial<
      Record<
        | 'workflows'
        | 'canvasRuns'
        | 'queues'
        | 'pools'
        | 'poolSizes'
        | 'letters'
        | 'waitingTasks'
        | 'runningTasks'
        | 'schedules'
        | 'signals'
        | 'newWorkflows',
        readonly string[]
      >
    >
  >;
}

interface Row {
  /** The UID of the object. It identifies the row. */
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly createdAt: string;
}

export interface WorkflowRow extends Row, RunDescription {
  /** As `status.state`; `Pending` before the operator has seen the object. */
  readonly state: string;
  /** One sentence that says what the run is waiting for, or why it failed. */
  readonly why?: string;
  /**
   * Whether the run is blocked: its tasks wait for a paused or unserved queue, a pool without working pods, or an
   * unresponsive worker.
   */
  readonly isHeldUp?: boolean;
  /** The TaskQueues in which the tasks of a blocked run are waiting. */
  readonly heldIn?: readonly string[];
  /** The causes of its condition Succeeded, without their text. */
  readonly causes?: ObservedRun['causes'];
  readonly done: number;
  readonly total: number;
  readonly running: number;
  readonly failed: number;
  readonly step?: string;
  readonly startedAt?: string;
  readonly finishedAt?: string;
  /** The estimated end time, based on earlier runs. */
  readonly expectedEnd?: string;
  /** As `key=value`. */
  readonly labels: readonly string[];
}

/** A TaskQueue in the live list. An unknown number is absent, never 0. */
export interface QueueRow extends Row {
  readonly isReady: boolean;
  readonly isPaused: boolean;
  /** Whether canvases that are sent to this queue may run as CanvasRuns, without a Workflow. */
  readonly hasCanvasRuns?: boolean;
  /** Whether the queue has `deadLetters.keepFailed`. */
  readonly keepsFailed?: boolean;
  /** The observed state from which the page diagnoses problems, together with the rows of the pools. */
  readonly seen: ObservedQueue;
  readonly waiting?: number;
  readonly held?: number;
  readonly inFlight?: number;
  readonly scheduled?: number;
  readonly dead?: number;
  readonly workers?: number;
  /** When the oldest waiting task began to wait. */
  readonly oldestSince?: string;
  readonly inPerSecond?: number;
  readonly outPerSecond?: number;
}

export interface PoolRow extends Row {
  /** Whether the pool has `celery.beat`. */
  readonly hasBeat?: boolean;
  readonly isReady: boolean;
  readonly isPaused: boolean;
  /** The observed state from which the page diagnoses problems, together with the rows of the queues. */
  readonly seen: ObservedPool;
  readonly queues: readonly string[];
  readonly desired?: number;
  readonly ready?: number;
  readonly busy?: number;
  readonly min: number;
  readonly max: number;
  /** The autoscaler's last decision as text, and when it was made. */
  readonly decision?: string;
  readonly decidedAt?: string;
}

export interface WorkerRow extends Row {
  readonly pool: string;
  readonly phase: string;
  readonly isReady: boolean;
  readonly node?: string;
  /** The name of the worker's container. Default: `worker`. */
  readonly container?: string;
  readonly restarts: number;
  /** For a stopping pod: the time by which its tasks must end. */
  readonly stopDeadline?: string;
  /** Why the pod is not running, or how its last container ended. */
  readonly why?: string;
}

export interface Rows {
  readonly workflows: WorkflowRow;
  readonly queues: QueueRow;
  readonly pools: PoolRow;
  readonly workers: WorkerRow;
}
export type Topic = keyof Rows;

/**
 * One event of the change stream. The first event of a topic has `isWhole` set: it replaces all rows that the page had
 * for that topic.
 */
export interface Change<Name extends Topic = Topic> {
  readonly topic: Name;
  readonly isWhole: boolean;
  readonly rows: readonly Rows[Name][];
  /** The UIDs of the rows that were removed. */
  readonly gone: readonly string[];
}
