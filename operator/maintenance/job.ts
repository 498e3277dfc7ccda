import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { Noting } from '../connections/connection-board.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import type { CostParts } from '../cost/open-costs.ts';
import type { DepthChange } from '../depths/depths.ts';
import type { RememberedQueues } from './remembered-queues.ts';

/** What jobs have in one term as leader. */
export type JobDeps = ControllerDeps & CostParts & { readonly remembered: RememberedQueues };

/**
 * Work that a leader does in the background. It is called once for each term, and says what is to be done in the term
 * and on each connection. `scopesIn` gives its scopes on the open connections of a namespace.
 */
export type Job = (
  deps: JobDeps,
  scopesIn: (namespace: string) => readonly JobScope[],
) => (Work & { readonly onConnection?: (scope: JobScope) => ConnectionWork | undefined }) | undefined;

export interface Work {
  /** One pass; never two at once. If it resolves to a number, the next comes after so many milliseconds. */
  readonly run?: () => Promise<number | undefined> | Promise<void> | undefined;
  /** The time between two passes. Absent: passes come when they are asked for, and a second after one that failed. */
  readonly everyMs?: number;
  /** Default: the first pass waits like the others. */
  readonly startsAtOnce?: boolean;
  /** What the log says when a pass fails. Absent: none is expected to, so it is logged as an error. */
  readonly failure?: Failure;
  /** Called at the end, once no pass is under way. */
  readonly close?: () => unknown;
}

export interface ConnectionWork extends Work {
  /** Called with each reading of the connection's queues, and without one when they can no longer be read. */
  readonly see?: (change: DepthChange) => void;
}

/** A line of the log. It gets the error, and the name of the connection. */
export interface Failure {
  readonly message: string;
  /** Default: debug, because a server that is away shows in the conditions of its TaskQueues. */
  readonly level?: 'warn' | 'error';
  readonly about?: object;
}

/** One job on one open connection. A connection that is opened anew has new scopes. */
export interface JobScope {
  readonly connection: OpenConnection;
  /** Whether the connection has closed, or the term is over. */
  readonly hasEnded: () => boolean;
  /** The TaskQueues of the connection. */
  readonly queues: () => readonly TaskQueue[];
  /** Whether its servers take writes. While they do not, no worker can report that it lives. */
  readonly takesWrites: () => boolean;
  /** Has the next pass come after this time at the latest. */
  readonly runWithin: (delayMs: number) => void;
  /** Shows controllers what the job has found, until the connection closes. */
  readonly note: <T>(board: Noting<T>, found: T | undefined) => void;
  /** Runs an action and logs its failure. Does nothing while an action with the same `key` is under way. */
  readonly attempt: (failure: Failure & { readonly key?: string }, action: () => Promise<unknown>) => Promise<void>;
}
