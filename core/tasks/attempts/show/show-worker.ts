// Converts the tracked state of a worker pod into a TaskWorker object of the data API, which lists the tasks that the
// pod is running, and defines its columns in `kubectl get`.
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { Column } from '#core/queues/contents/table.ts';
import type { TaskWorkerFields } from '#core/resources/queue-contents/task-worker.ts';
import type { TrackedWorker } from '../aggregate/track-worker.ts';
import { attemptName } from '../aggregate/recorded-attempt.ts';
import { safeObjectName, secondsOf, secondsText, shownRelease, taskObject, timeOf } from './task-object.ts';

export type TaskWorker = ApiObject<'TaskWorker'> & TaskWorkerFields;

export function showWorker(worker: TrackedWorker, namespace: string, nowMs: number): TaskWorker {
  const { at, heardAtMs, ended, failed } = worker;
  const running = worker.running.toSorted((one, other) => one.beganAtMs - other.beganAtMs);
  return {
    ...taskObject('TaskWorker', namespace, safeObjectName(at.pod)),
    ...shownRelease(at),
    lastHeardTime: timeOf(heardAtMs),
    ended,
    failed,
    running: running.map((each) => ({
      attempt: attemptName(each),
      task: each.task,
      taskId: each.id,
      queue: each.queue,
      startTime: timeOf(each.beganAtMs),
      runSeconds: secondsOf(nowMs - each.beganAtMs),
    })),
  };
}

const maxShownRunning = 3;

function runningText({ running }: TaskWorker): string {
  const longest = running
    .slice(0, maxShownRunning)
    .map(({ task, runSeconds }) => `${task} (${secondsText(runSeconds) ?? ''})`);
  return [...longest, ...(running.length > maxShownRunning ? ['…'] : [])].join(', ');
}

export const taskWorkerColumns: readonly Column<TaskWorker>[] = [
  { name: 'Pool', description: 'The WorkerPool.', cell: ({ pool }) => pool },
  { name: 'Ended', type: 'integer', description: 'Attempts that ended in this pod.', cell: ({ ended }) => ended },
  { name: 'Failed', type: 'integer', description: 'Attempts that failed in this pod.', cell: ({ failed }) => failed },
  {
    name: 'Running',
    type: 'integer',
    description: 'Attempts that are running in this pod.',
    cell: ({ running }) => running.length,
  },
  { name: 'Longest', description: 'The attempts that have been running longest in this pod.', cell: runningText },
  { name: 'Image', priority: 1, description: 'The image of the pod.', cell: ({ image }) => image },
];
