// The rule by which a client sends small canvases straight to the queues of their tasks. The operator stores one for each
// TaskQueue with `workflowAfter`, beside the queue's traffic rules. Python reads it too: add fields, but never change them.
import type { DeclaredOptions } from '#core/from-celery/declared-options.ts';
import type { Fields } from '#core/from-celery/wire-signature.ts';
import type { RoutedQueue } from '#core/routing/route-table.ts';

/** A queue whose workers continue canvases. */
export interface DrivenQueue {
  /** Its workers also store results in their app's own store, which cannot count a chord. */
  readonly hasOwnResults?: true;
  /** Identifies the Celery app, if all its pools run the same one. */
  readonly app?: string;
}

export interface DirectRule {
  readonly version: 1;
  /** The name of the TaskQueue that takes the canvases. */
  readonly taskQueue: string;
  /** The connection's `resultKeyPrefix`, and what the keys of its indexes begin with, in the Redis of the results. */
  readonly prefix: string;
  readonly indexPrefix: string;
  /** The end of the UID of each run: see `io/sent-canvases/run-names.ts`. */
  readonly uidTag: string;
  /** By their names on the wire. A canvas with a task for any other queue goes to the operator. */
  readonly queues: Readonly<Record<string, DrivenQueue>>;
}

/** What a client without a Celery router needs besides, to send each task where the operator would. */
export interface DirectRoutes {
  /** The name of the connection, and all TaskQueues of its namespace. */
  readonly connection: string;
  readonly taskQueues: readonly RoutedQueue[];
  /** A canvas with a task that is missing here goes to the operator, which can ask the workers. */
  readonly declared: DeclaredOptions;
}

/** Clients read the rule again after this time. */
export const RULE_CACHE_MS = 5_000;

/** What a record keeps of the declared options: those of its own tasks. Undefined if they have none. */
export function declaredFor(tasks: Iterable<string>, optionsOf: (task: string) => Fields): DeclaredOptions | undefined {
  const entries = [...tasks].map((task) => [task, optionsOf(task)] as const);
  const some = entries.filter(([, options]) => Object.keys(options).length > 0);
  return some.length === 0 ? undefined : Object.fromEntries(some);
}
