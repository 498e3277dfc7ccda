// Routes the tasks of a Workflow. It finds each task's TaskQueue in the namespace, and checks that the run's home
// connection (the one whose Redis stores the run) can publish to that queue and read its results.
import { defined } from '#core/base/defined.ts';
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import { retryOf } from '#core/runs/canvas/normalise.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import type { StatusCause } from '#core/resources/condition.ts';
import type { WorkflowReason } from '#core/resources/reasons.ts';
import { keyRulesOf } from '#core/resources/task-queue/key-rules-of.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { buildRouteTable, resolveQueue, type RoutedQueue, type RouteTable } from '#core/queues/routing/route-table.ts';
import { locationOf, queueRefusalOf, type OpenConnection } from '../../connections/connection-state.ts';
import type { NoRoute, Route, Router } from '../../engine/ports/route.ts';
import { queuesWithOwnResults } from '../../observed/app-result-backend.ts';
import { routedQueueOf } from '../../observed/task-queues.ts';

/** A route to a TaskQueue, before its connection is considered. */
export interface RouteToQueue {
  readonly queue: RoutedQueue;
  readonly carriesErrbacks: boolean;
  readonly retry: RetryPolicy | undefined;
  readonly hasOwnResults: boolean;
  readonly isPaused?: boolean;
  readonly hasKeyRules?: true;
}

/** The routes that the TaskQueues and WorkerPools of one namespace define. It is rebuilt when one of them changes. */
export class NamespaceRoutes {
  readonly #table: RouteTable;
  /** The queues that only Arpeggio's TypeScript workers consume. */
  readonly #typeScriptOnly: ReadonlySet<string>;
  readonly #retries: ReadonlyMap<string, RetryPolicy>;
  readonly #withOwnResults: ReadonlySet<string>;
  readonly #paused: ReadonlySet<string>;
  readonly #keyed: ReadonlySet<string>;

  constructor(queues: readonly TaskQueue[], pools: readonly WorkerPool[]) {
    this.#table = buildRouteTable(queues.map(routedQueueOf));
    this.#retries = new Map(
      queues.flatMap(({ metadata, spec }) => (spec.retry === undefined ? [] : [[metadata.name, retryOf(spec.retry)]])),
    );
    this.#withOwnResults = queuesWithOwnResults(pools);
    this.#paused = new Set(queues.filter(({ spec }) => spec.paused === true).map(({ metadata }) => metadata.name));
    this.#keyed = new Set(queues.flatMap(({ metadata, spec }) => (keyRulesOf(spec) ? metadata.name : [])));
    const { Celery = [], TypeScript = [] } = Object.groupBy(pools, ({ spec }) => spec.runtime);
    const celeryQueues = new Set(Celery.flatMap(({ spec }) => spec.queues));
    this.#typeScriptOnly = new Set(
      TypeScript.flatMap(({ spec }) => spec.queues).filter((queue) => !celeryQueues.has(queue)),
    );
  }

  find(request: {
    task: string;
    queue?: string | undefined;
    defaultQueue?: string | undefined;
  }): RouteToQueue | NoRoute {
    const { task, queue, defaultQueue } = request;
    const found = resolveQueue(this.#table, {
      task,
      ...(queue === undefined ? {} : { queue }),
      ...(defaultQueue === undefined ? {} : { defaultQueue }),
    });
    if (!found.ok) return found.error;
    // All other queues may be consumed by unmodified Celery workers, with or without a pool.
    const { name } = found.value;
    const retry = this.#retries.get(name);
    const hasOwnResults = this.#withOwnResults.has(name);
    const paused = this.#paused.has(name) ? { isPaused: true } : {};
    const keyed = this.#keyed.has(name) ? { hasKeyRules: true as const } : {};
    return {
      queue: found.value,
      carriesErrbacks: !this.#typeScriptOnly.has(name),
      retry,
      hasOwnResults,
      ...paused,
      ...keyed,
    };
  }
}

export type Routes = Pick<NamespaceRoutes, 'find'>;

export interface RunRouterOptions {
  /** Called for each publish, so that a changed TaskQueue takes effect immediately. */
  readonly routes: () => Routes;
  readonly defaultQueue: string | undefined;
  readonly home: OpenConnection;
  readonly connectionNamed: (name: string) => OpenConnection | undefined;
}

/** Creates the router of one run. It finds the queue, then checks that the run's home can reach the queue's broker. */
export function runRouter({ routes, defaultQueue, home, connectionNamed }: RunRouterOptions): Router {
  return (task, queue) => {
    const found = routes().find({ task, queue, defaultQueue });
    if (!('queue' in found)) return found;
    const { name, connection: connectionName } = found.queue;
    const connection = connectionName === home.ref.name ? home : connectionNamed(connectionName);
    if (connection === undefined) {
      return noRoute('ConnectionNotReady', `TaskQueue ${name} uses connection ${connectionName}, which is not ready`, {
        connection: connectionName,
      });
    }
    const refusal = queueRefusalOf(connection, found.queue.queueName);
    if (refusal !== undefined)
      return noRoute('ConnectionNotReady', `TaskQueue ${name}: ${refusal.message}`, { queue: name });
    if (!readsResultsOf(home, connection)) {
      const mismatch = `TaskQueue ${name} uses a different result backend than the run's connection ${home.ref.name}`;
      return noRoute(
        'QueuesWithDifferentResults',
        `${mismatch}: set the same results URL in both connections, or move the TaskQueue to the run's connection`,
        { queue: name },
      );
    }
    if (connection !== home && !storeReachesQueues(home, connection)) {
      const broker =
        `the broker of TaskQueue ${name} is neither the Redis that stores the run nor the broker of the run's ` +
        'connection';
      return noRoute(
        'QueuesWithDifferentResults',
        `${broker} ${home.ref.name}: use the same connection for all TaskQueues of the run`,
        { queue: name },
      );
    }
    return routeTo(found, connection, home);
  };
}

/**
 * A run receives results only from the Redis database of its home, and under the key prefixes that it subscribes to.
 */
function readsResultsOf(home: OpenConnection, connection: OpenConnection): boolean {
  const { settings } = connection;
  if (settings === home.settings) return true;
  const [prefix] = resultKeyPrefixesOf(settings.resultKeyPrefix);
  const isSameDatabase = locationOf(connection, 'results').sharesDatabaseWith(locationOf(home, 'results'));
  return isSameDatabase && resultKeyPrefixesOf(home.settings.resultKeyPrefix).includes(prefix);
}

/** Whether the script that advances a run can also push its messages. */
function storeReachesQueues(home: OpenConnection, connection: OpenConnection): boolean {
  return locationOf(connection, 'queues').sharesServerWith(locationOf(home, 'results'));
}

function routeTo(
  { queue, carriesErrbacks, retry, hasOwnResults, isPaused, hasKeyRules }: RouteToQueue,
  connection: OpenConnection,
  home: OpenConnection,
): Route {
  return {
    queue: queue.queueName,
    taskQueue: queue.name,
    carriesErrbacks,
    // Whether messages are missing can be checked only in the home's own broker.
    isWatched: !carriesErrbacks && connection === home,
    queriesWorkers: carriesErrbacks && connection === home,
    broker: connection.ref.name,
    sentBy: storeReachesQueues(home, connection) ? 'Store' : 'Outbox',
    ...(hasOwnResults && connection === home ? { hasOwnResults } : {}),
    ...(isPaused === true ? { isPaused } : {}),
    ...(connection.broker.traits.servesHighestFirst ? { defaultPriority: 0 } : {}),
    ...defined({ retry, hasKeyRules, valuesAbove: connection.settings.values && queue.valuesAbove }),
  };
}

function noRoute(reason: WorkflowReason, message: string, names: Omit<StatusCause, 'reason'>): NoRoute {
  return { reason, message, causes: [{ reason, ...names }] };
}
