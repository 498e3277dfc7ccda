// The rule that lets a client send a small canvas directly to the queues of its tasks, bypassing the operator. The
// operator stores one in Redis for each TaskQueue that takes canvases, next to the queue's traffic rules. Python reads
// it too: add fields, but never change them.
import type { DeclaredOptions } from '#core/runs/from-celery/app/declared-options.ts';
import type { Fields } from '#core/runs/from-celery/wire-signature.ts';
import type { RoutedQueue } from '#core/queues/routing/route-table.ts';

/** A queue whose workers can drive a run. */
export interface WorkerDrivenQueue {
  /** Set if its workers also store results in their app's own result backend, which cannot count a chord. */
  readonly hasOwnResults?: true;
  /** Identifies the Celery app, if all its pools run the same one. */
  readonly app?: string;
}

export interface DirectRule {
  readonly version: 1;
  /** The name of the TaskQueue that takes the canvases. */
  readonly taskQueue: string;
  /** The connection's `resultKeyPrefix`, and the prefix of its index keys in the results Redis. */
  readonly prefix: string;
  readonly indexPrefix: string;
  /** The suffix of the UID of each run: see `io/worker-driven-runs/run-names.ts`. */
  readonly uidTag: string;
  /** By queue name in the broker. A canvas with a task for any other queue goes to the operator. */
  readonly queues: Readonly<Record<string, WorkerDrivenQueue>>;
  /**
   * Set for a TaskQueue without `workflowAfter`. The rule then applies only while earlier canvases use up the queue's
   * quota of Workflows, and each new run is promised a Workflow.
   */
  readonly onlyOverQuota?: true;
}

/** What a client without a Celery router also needs, to route each task as the operator would. */
export interface DirectRoutes {
  /** The name of the connection, and all TaskQueues of its namespace. */
  readonly connection: string;
  readonly taskQueues: readonly RoutedQueue[];
  /**
   * The default options of each task. A canvas with a task that is missing here goes to the operator, which can query
   * the workers.
   */
  readonly declared: DeclaredOptions;
}

/** Clients read the rule again after this time. */
export const RULE_CACHE_MS = 5_000;

/** The declared options that a run's record stores: only those of its own tasks. Undefined if they have none. */
export function declaredOptionsFor(
  tasks: Iterable<string>,
  optionsOf: (task: string) => Fields,
): DeclaredOptions | undefined {
  const entries = [...tasks].map((task) => [task, optionsOf(task)] as const);
  const some = entries.filter(([, options]) => Object.keys(options).length > 0);
  return some.length === 0 ? undefined : Object.fromEntries(some);
}
