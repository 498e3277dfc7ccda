// Defines the tables of `kubectl arpeggio tasks` (list, waiting, failures, summary and workers): the data API resource,
// filter options and columns of each.
import { taskAttemptColumns, type TaskAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import { taskFailureColumns, type TaskFailure } from '#core/tasks/attempts/show/show-failure.ts';
import { taskSummaryColumns, type TaskSummary } from '#core/tasks/attempts/show/show-summary.ts';
import { taskWorkerColumns, type TaskWorker } from '#core/tasks/attempts/show/show-worker.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { queuedTaskColumns, type QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import type { Column } from '#core/queues/contents/table.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Resource } from '#io/kube/resource.ts';

/** Maps each filter option to its key in the field selector. */
export const filterOptions = {
  task: 'task',
  state: 'state',
  queue: 'queue',
  pod: 'pod',
  pool: 'pool',
  search: 'text',
  since: 'since',
  until: 'until',
} as const;

/** One table of `kubectl arpeggio tasks`. */
export interface TaskView<Item = ApiObject> {
  readonly resource: Resource;
  readonly options: readonly (keyof typeof filterOptions | 'limit')[];
  readonly columns: readonly Column<Item>[];
  /** The plural noun for the items, used in the message for an empty list. */
  readonly itemsNoun: string;
  /** The message for an empty list. The default says that nothing is recorded. */
  readonly none?: string;
  /** Sorts the rows. By default they keep the order of the data API. */
  compare?(one: Item, other: Item): number;
}

const resourceOf = (kind: string, plural: string): Resource => ({
  group: dataApiGroup,
  version: dataApiVersion,
  plural,
  kind,
});

const list: TaskView<TaskAttempt> = {
  resource: resourceOf('TaskAttempt', 'taskattempts'),
  options: ['task', 'state', 'queue', 'pod', 'pool', 'search', 'since', 'until', 'limit'],
  columns: [{ name: 'Id', description: '', cell: ({ taskId }) => taskId }, ...taskAttemptColumns],
  itemsNoun: 'tasks',
};

const failures: TaskView<TaskFailure> = {
  resource: resourceOf('TaskFailure', 'taskfailures'),
  options: ['task', 'search', 'since'],
  columns: taskFailureColumns,
  itemsNoun: 'failures',
};

const summary: TaskView<TaskSummary> = {
  resource: resourceOf('TaskSummary', 'tasksummaries'),
  options: ['task', 'search', 'since'],
  columns: [{ name: 'Task', description: '', cell: ({ task }) => task }, ...taskSummaryColumns],
  itemsNoun: 'tasks',
  // The task that a release has slowed down most comes first.
  compare: (one, other) => (other.sinceRelease?.runRatio ?? 0) - (one.sinceRelease?.runRatio ?? 0),
};

const workers: TaskView<TaskWorker> = {
  resource: resourceOf('TaskWorker', 'taskworkers'),
  options: ['pool'],
  columns: [{ name: 'Pod', description: '', cell: ({ metadata }) => metadata.name }, ...taskWorkerColumns],
  itemsNoun: 'workers that have started a task',
};

const waiting: TaskView<QueuedTask> = {
  resource: resourceOf('QueuedTask', 'queuedtasks'),
  options: ['task', 'queue', 'search', 'limit'],
  columns: [
    { name: 'Id', description: '', cell: ({ taskId }) => taskId },
    { name: 'Queue', description: '', cell: ({ queue }) => queue },
    ...queuedTaskColumns.filter(({ name }) => name !== 'Task-Id'),
  ],
  itemsNoun: 'tasks',
  none: 'no such task was found in a queue; a worker may have fetched it already',
};

export const taskViews = { list, waiting, failures, summary, workers };
