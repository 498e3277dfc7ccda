// Presents the stored log of an attempt as a Kubernetes-style TaskLog object with table columns, for the data API and
// `kubectl get tasklogs`.
import { attemptName } from '../attempts/aggregate/recorded-attempt.ts';
import { taskObject, timeOf } from '../attempts/show/task-object.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { ageText, type Column } from '#core/queues/contents/table.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';
import type { StoredLog } from './stored-log.ts';

export type TaskLog = ApiObject<'TaskLog'> & TaskLogFields;

export function toTaskLogObject(log: StoredLog, namespace: string): TaskLog {
  const { task, id, retries, state, pod, pool, beganAtMs, savedAtMs, isCut, text } = log;
  return {
    ...taskObject('TaskLog', namespace, attemptName(log)),
    task,
    taskId: id,
    retries,
    state,
    pod,
    pool,
    startTime: timeOf(beganAtMs),
    saveTime: timeOf(savedAtMs),
    truncated: isCut,
    text,
  };
}

export const taskLogColumns: readonly Column<TaskLog>[] = [
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  { name: 'State', description: 'How the attempt ended.', cell: ({ state }) => state },
  { name: 'Pod', description: 'The pod that ran the attempt.', cell: ({ pod }) => pod },
  {
    name: 'Age',
    description: 'Time since the log was saved.',
    cell: ({ saveTime }, nowMs) => ageText(saveTime, nowMs),
  },
];
