// Converts a stored failure group into a TaskFailure object of the data API, and defines its columns in `kubectl get`.
import { defined } from '#core/base/defined.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { ageText, type Column } from '#core/queues/contents/table.ts';
import type { TaskFailureFields } from '#core/resources/queue-contents/task-failure.ts';
import { countFailuresSince, type FailureGroup } from '../aggregate/failure-groups.ts';
import { attemptName, unpackAttempts } from '../aggregate/recorded-attempt.ts';
import { safeObjectName, taskObject, timeOf } from './task-object.ts';

export type TaskFailure = ApiObject<'TaskFailure'> & TaskFailureFields;

export interface ShowFailureOptions {
  readonly namespace: string;
  /** The name of the connection Secret. Each Redis has its own groups. */
  readonly connection: string;
  readonly sinceMs: number | undefined;
  readonly nowMs: number;
  readonly withTraceback: boolean;
}

export function showFailure(group: FailureGroup, options: ShowFailureOptions): TaskFailure {
  const { namespace, connection, sinceMs, nowMs, withTraceback } = options;
  const { task, type: errorType, pattern, error, count, retried, firstImage } = group;
  const traceback = withTraceback ? group.traceback : undefined;
  return {
    ...taskObject('TaskFailure', namespace, safeObjectName(task, `${connection}\n${errorType}\n${pattern}`)),
    task,
    errorType,
    error,
    count,
    retried,
    ...(sinceMs === undefined ? {} : recentCountsOf(group, sinceMs, nowMs)),
    firstSeenTime: timeOf(group.firstAtMs),
    lastSeenTime: timeOf(group.lastAtMs),
    examples: unpackAttempts(group.examples).map((each) => ({
      attempt: attemptName(each),
      taskId: each.id,
      state: each.state,
      queue: each.queue,
      pod: each.at.pod,
      startTime: timeOf(each.beganAtMs),
      endTime: timeOf(each.endedAtMs),
      error: each.error ?? '',
    })),
    ...defined({ firstImage: firstImage || undefined, traceback: traceback?.text, tracebackOf: traceback?.id }),
  };
}

function recentCountsOf(group: FailureGroup, sinceMs: number, nowMs: number) {
  const recentCount = countFailuresSince(group, sinceMs, nowMs);
  const notFinal = group.notFinal === undefined ? 0 : countFailuresSince(group.notFinal, sinceMs, nowMs);
  return { recentCount, recentFailedTasks: recentCount - notFinal };
}

export const taskFailureColumns: readonly Column<TaskFailure>[] = [
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  {
    name: 'Count',
    type: 'integer',
    description: 'The number of attempts with this error in the requested period.',
    cell: ({ recentCount, count }) => recentCount ?? count,
  },
  {
    name: 'Total',
    type: 'integer',
    description: 'The number of attempts with this error since it was first seen.',
    cell: ({ count }) => count,
  },
  {
    name: 'Retried',
    type: 'integer',
    description: 'The number of attempts with this error that were retried, out of the total.',
    cell: (each) => each.retried,
  },
  {
    name: 'First-Seen',
    description: 'Time since the error was first seen.',
    cell: (each, nowMs) => ageText(each.firstSeenTime, nowMs),
  },
  {
    name: 'Last-Seen',
    description: 'Time since the error was last seen.',
    cell: (each, nowMs) => ageText(each.lastSeenTime, nowMs),
  },
  {
    name: 'Latest-Id',
    description: 'The id of the latest task with this error.',
    cell: ({ examples }) => examples[0]?.taskId,
  },
  {
    name: 'Error',
    description: 'The error text that the attempts in this group have in common.',
    cell: ({ error }) => error,
  },
];
