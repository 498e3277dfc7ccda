// The message for tasks that are still in the old queue after their TaskQueue was changed to another connection or
// queue name.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { pluralize } from '../why.ts';

type FormerLocation = NonNullable<NonNullable<TaskQueue['status']>['movedFrom']>[number];

/** Says how many tasks wait in the queue's former location, and how to get them run. */
export function leftBehindText({ connection, queueName, waiting }: FormerLocation): string {
  const location = `the TaskQueue's previous location, queue ${queueName} of connection ${connection}`;
  if (waiting === undefined) return `${location}, does not answer; any tasks there are moved when it does`;
  return (
    `${pluralize(waiting, 'task')} ${waiting === 1 ? 'waits' : 'wait'} in ${location}. The operator moves them ` +
    'while the TaskQueue is ready, unless a worker has recently consumed that queue or they are steps of runs in ' +
    'another result store: for those, set ' +
    `spec.connection back to ${connection} and spec.queueName back to ${queueName} until they have run`
  );
}
