// Decides which TaskQueue a task goes to, from the queue that the call names, the `routes` of the namespace's
// TaskQueues, and the defaults.
import { fail, ok, type Result } from '#core/base/result.ts';
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import { isGlob, literalPrefixLength, matchesGlob } from './glob.ts';

/** What routing needs to know about a TaskQueue. All queues of one table are in one namespace. */
export interface RoutedQueue {
  /** The TaskQueue's name. */
  readonly name: string;
  /** The queue's name in the broker. */
  readonly queueName: string;
  /** The Secret with the connection. */
  readonly connection: string;
  /** Task names or globs. */
  readonly routes: readonly string[];
  /** Names or globs of the only tasks that this queue accepts. Default: all. */
  readonly tasks?: readonly string[] | undefined;
  /** Results of its tasks that are larger than this many bytes go to the value store. */
  readonly valuesAbove?: number | undefined;
}

/**
 * A task that needs a queue. `queue` is the TaskQueue that the call names. `defaultQueue` is the one that the run names
 * for tasks without a route.
 */
export interface RouteRequest {
  readonly task: string;
  readonly queue?: string;
  readonly defaultQueue?: string;
}

/** Its message includes the fix. */
export interface RouteError extends CauseReport {
  readonly reason: 'NoQueue' | 'RouteConflict';
}

interface GlobRoute {
  readonly glob: string;
  readonly queue: RoutedQueue;
}

/** The queues of one namespace, indexed for lookups. Rebuilt when a TaskQueue changes. */
export interface RouteTable {
  readonly byName: ReadonlyMap<string, RoutedQueue>;
  readonly exact: ReadonlyMap<string, readonly RoutedQueue[]>;
  /** Globs by their literal prefix, so that a lookup does not scan the routes of all queues. */
  readonly globs: ReadonlyMap<string, readonly GlobRoute[]>;
  /** The lengths of those prefixes, the longest first. */
  readonly prefixLengths: readonly number[];
}

/** The name of the TaskQueue for tasks that no other queue takes. */
export const fallbackQueueName = 'default';

export function buildRouteTable(queues: readonly RoutedQueue[]): RouteTable {
  const routes = queues.flatMap((queue) => queue.routes.map((route) => ({ route, queue })));
  const exact = Map.groupBy(
    routes.filter(({ route }) => !isGlob(route)),
    ({ route }) => route,
  );
  const globs = Map.groupBy(
    routes.filter(({ route }) => isGlob(route)).map(({ route, queue }) => ({ glob: route, queue })),
    ({ glob }) => glob.slice(0, literalPrefixLength(glob)),
  );
  return {
    byName: new Map(queues.map((queue) => [queue.name, queue])),
    exact: new Map([...exact].map(([task, found]) => [task, found.map(({ queue }) => queue)])),
    globs,
    prefixLengths: [...new Set([...globs.keys()].map(({ length }) => length))].sort((a, b) => b - a),
  };
}

/**
 * In order of precedence: the queue that the call names; the one whose route matches best (an exact name beats a glob,
 * and a longer literal prefix beats a shorter one); the run's default; the TaskQueue `default`.
 */
export function resolveQueue(table: RouteTable, request: RouteRequest): Result<RoutedQueue, RouteError> {
  const found = findQueue(table, request);
  if (!found.ok) return found;
  const { name, tasks = [request.task] } = found.value;
  if (tasks.some((each) => matchesGlob(each, request.task))) return found;
  return fail({ reason: 'NoQueue', ...reportCause('TaskNotAllowed', { queue: name, task: request.task }) });
}

function findQueue(table: RouteTable, request: RouteRequest): Result<RoutedQueue, RouteError> {
  if (request.queue !== undefined) return findNamedQueue(table, request.task, request.queue, 'queue');
  const matches = bestMatchesOf(table, request.task);
  const [first, second] = matches;
  if (first !== undefined && second !== undefined) return conflict(request.task, matches);
  if (first !== undefined) return ok(first);
  if (request.defaultQueue !== undefined)
    return findNamedQueue(table, request.task, request.defaultQueue, 'defaultQueue');
  const fallback = table.byName.get(fallbackQueueName);
  if (fallback !== undefined) return ok(fallback);
  return fail({ reason: 'NoQueue', ...reportCause('NoRoute', { task: request.task }) });
}

function findNamedQueue(table: RouteTable, task: string, name: string, field: string): Result<RoutedQueue, RouteError> {
  const queue = table.byName.get(name);
  if (queue !== undefined) return ok(queue);
  // A new TaskQueue of that name would be another queue of the broker, or a second owner of the same one.
  const meant = [...table.byName.values()].find(({ queueName }) =>
    [queueName, taskQueueName(queueName)].includes(name),
  );
  const advice =
    meant === undefined
      ? 'create it, or name another'
      : `TaskQueue ${meant.name} reads the broker's queue ${meant.queueName}, so write ${field}: ${meant.name}`;
  const names = { task, queue: name, ...(meant && { name: meant.name }) };
  return fail({ reason: 'NoQueue', ...reportCause('UnknownQueue', names, field, advice) });
}

/** The distinct queues whose routes match best. More than one is a conflict. */
function bestMatchesOf(table: RouteTable, task: string): readonly RoutedQueue[] {
  const exact = table.exact.get(task);
  if (exact !== undefined) return distinct(exact);
  for (const length of table.prefixLengths) {
    const matching = table.globs.get(task.slice(0, length))?.filter(({ glob }) => matchesGlob(glob, task)) ?? [];
    if (matching.length > 0) return distinct(matching.map(({ queue }) => queue));
  }
  return [];
}

function distinct(queues: readonly RoutedQueue[]): readonly RoutedQueue[] {
  return [...new Set(queues)];
}

function conflict(task: string, queues: readonly RoutedQueue[]): Result<never, RouteError> {
  const names = queues.map(({ name }) => name).sort();
  return fail({ reason: 'RouteConflict', ...reportCause('RouteConflict', { queues: names, task }) });
}
