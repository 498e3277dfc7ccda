// Converts a message that waits in a TaskQueue into a QueuedTask object of the data API, with its position and expected
// wait, and defines its columns in `kubectl get`.
import { defined } from '#core/base/defined.ts';
import type { QueuedTaskFields } from '#core/resources/queue-contents/queued-task.ts';
import { apiObject, type ApiObject } from './api-object.ts';
import { messageOfEntry, type ListEntry } from './list-entry.ts';
import { messageFactsOf, type ArgumentDisplayOptions } from './message-facts.ts';
import type { Column } from './table.ts';
import { expectedWaitSeconds, type QueueWithRate } from './waiting/expected-wait.ts';
import type { NameCount } from './waiting/name-counts.ts';
import { showParked, type ParkedFacts } from './waiting/parked-facts.ts';
import { aheadText, waitText } from './waiting/waiting-messages.ts';

export type QueuedTask = ApiObject<'QueuedTask'> & QueuedTaskFields;

export interface WaitingEntry {
  readonly entry: ListEntry;
  readonly position: number;
  readonly isScheduled: boolean;
  readonly ahead: readonly NameCount[];
  readonly parked?: ParkedFacts;
}

type OwningQueue = QueueWithRate & { readonly metadata: { readonly namespace: string; readonly name: string } };

export function showQueuedTask(
  waiting: WaitingEntry,
  taskQueue: OwningQueue,
  options: ArgumentDisplayOptions,
  nowMs: number,
): QueuedTask {
  const { entry, position, isScheduled, ahead, parked } = waiting;
  const { namespace, name: queue } = taskQueue.metadata;
  const { task, id, args, kwargs, eta, expires, workflowUid } = messageFactsOf(messageOfEntry(entry), options);
  const facts = { namespace, entryRef: { queue, mark: entry.mark }, labels: { queue, task }, createdAt: undefined };
  return {
    ...apiObject('QueuedTask', facts),
    queue,
    position,
    task,
    taskId: id,
    bytes: entry.bytes,
    ...(isScheduled ? { scheduled: true } : {}),
    ...(parked === undefined ? {} : { parked: showParked(parked, taskQueue.spec.perKey?.rateLimit) }),
    ...(ahead.length === 0 ? {} : { ahead: [...ahead] }),
    ...defined({ expectedWaitSeconds: expectedWaitSeconds({ position, isScheduled, eta }, taskQueue, nowMs) }),
    ...defined({ args, kwargs, eta, expires, workflow: workflowUid }),
  };
}

export const queuedTaskColumns: readonly Column<QueuedTask>[] = [
  {
    name: 'Position',
    type: 'integer',
    description: 'The position of the task in the queue.',
    cell: ({ position }) => position,
  },
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  { name: 'Workflow', description: 'The Workflow that the task is a step of.', cell: ({ workflow }) => workflow },
  {
    name: 'Eta',
    description: 'The earliest time at which the task may run, if it is delayed.',
    cell: ({ eta }) => eta,
  },
  {
    name: 'Expected-Wait',
    description: "Estimated time until the task starts, based on the queue's throughput in the last minute.",
    cell: ({ expectedWaitSeconds: seconds }) => (seconds === undefined ? 'unknown' : waitText(seconds)),
  },
  {
    name: 'Ahead',
    description:
      'The tasks ahead of this one: counts by task name, or the number that have the same value of perKey.key, ' +
      'such as the same tenant.',
    cell: aheadText,
  },
  { name: 'Task-Id', priority: 1, description: "Celery's id of the task.", cell: ({ taskId }) => taskId },
  { name: 'Args', priority: 1, description: 'The positional arguments.', cell: ({ args }) => args },
  { name: 'Kwargs', priority: 1, description: 'The keyword arguments.', cell: ({ kwargs }) => kwargs },
];
