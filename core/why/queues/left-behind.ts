// The message for tasks that are stranded because their TaskQueue was changed to another connection or queue name, so
// that no pool serves the queue in which they wait.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { pluralize } from '../why.ts';

type FormerLocation = NonNullable<NonNullable<TaskQueue['status']>['movedFrom']>[number];

/** Says how many tasks wait in the queue's former location, and how to get them run. */
export function leftBehindText({ connection, queueName, waiting = 0 }: FormerLocation): string {
  const wait = `${pluralize(waiting, 'task')} ${waiting === 1 ? 'waits' : 'wait'}`;
  return (
    `${wait} in the TaskQueue's previous location, queue ${queueName} of connection ${connection}, which no pool ` +
    `serves: set spec.connection back to ${connection} and spec.queueName back to ${queueName} until those tasks ` +
    'have run'
  );
}
