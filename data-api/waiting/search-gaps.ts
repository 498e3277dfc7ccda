// Builds the warnings that say which waiting tasks a list or search of the data API could not see, such as messages in
// RabbitMQ, tasks that the operator holds back for backpressure, or tasks that wait for their eta in workers.
import { etaInWorkersBy } from '#core/resources/task-queue/eta-in-workers.ts';
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { WaitingFilter } from '#core/queues/contents/waiting/waiting-filter.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WaitingSearch } from '#io/brokers/waiting-search.ts';
import type { OpenQueue } from '../contents/queue-gateway.ts';

/**
 * Maximum number of tasks that are listed per queue. A queue may hold millions, and without a name or id to search for,
 * users want to see what comes next.
 */
export const MAX_LISTED_PER_QUEUE = 500;

export interface Searched {
  readonly queue: OpenQueue;
  readonly taskQueue: TaskQueue;
  readonly search: WaitingSearch;
}

/** Returns a sentence for each part of a queue that the list did not cover. */
export async function searchGapsOf(searched: Searched, choice: WaitingFilter): Promise<readonly string[]> {
  const { name, contents } = searched.queue;
  const [waiting, scheduled] = await Promise.all([contents.waiting.count(), contents.waiting.countScheduled()]);
  const hidden = await hiddenIn(searched.queue, waiting);
  if (choice.isSearch) return [...(waiting === 0 ? [] : hidden), ...unseenIn(searched, choice, scheduled)];
  if (hidden.length > 0 || waiting + scheduled <= MAX_LISTED_PER_QUEUE) return hidden;
  const advice = 'use -l task=NAME or --field-selector taskId=ID to search all of them';
  return [`TaskQueue ${name}: showing the first ${MAX_LISTED_PER_QUEUE} of ${waiting + scheduled} tasks; ${advice}`];
}

/**
 * Warns of messages that the broker cannot list. Parked messages are in Redis with every broker, and so are always
 * visible.
 */
async function hiddenIn({ name, connection, contents }: OpenQueue, waiting: number): Promise<readonly string[]> {
  const { traits } = connection.broker;
  if (traits.canListWaiting) return [];
  const count = await contents.parked.count();
  const shows = `${traits.name} does not support listing waiting messages`;
  if (count === undefined) return [`TaskQueue ${name} cannot be searched: ${shows}; kubectl get backlogs counts them`];
  if (waiting <= count.parked) return [];
  const why = count.isFull
    ? 'because the queue has reached maxParked, its limit on tasks in per-key queues in Redis'
    : 'and have not been moved to the per-key queues in Redis yet';
  return [
    `TaskQueue ${name}: ${numberText(waiting - count.parked)} of its tasks are still in ${traits.name} ${why}; ` +
      shows,
  ];
}

function unseenIn({ queue, taskQueue, search }: Searched, choice: WaitingFilter, scheduled: number): readonly string[] {
  const { held = 0, scheduled: withTimers = 0, scheduledInRabbitMQ = 0 } = taskQueue.status ?? {};
  const inOperator = held + Math.max(0, withTimers - scheduled - scheduledInRabbitMQ);
  const nameless = choice.needsNames ? search.names.countOf('') : 0;
  const gaps = [
    inOperator > 0 &&
      `${numberText(inOperator)} tasks in its latest count are not in the broker and were not searched, such ` +
        'as Workflow tasks that the operator has not sent yet; kubectl get workflowtasks shows those, and ' +
        'kubectl arpeggio cancel ends their run',
    ...elsewhere(taskQueue),
    nameless > 0 && `${numberText(nameless)} messages have no readable task name`,
  ];
  return gaps.flatMap((gap) => (gap === false ? [] : [`TaskQueue ${queue.name}: ${gap}`]));
}

function elsewhere({
  spec,
  status: { inFlight, scheduledInRabbitMQ, movedFrom = [] } = {},
}: TaskQueue): readonly (string | false)[] {
  return [
    (scheduledInRabbitMQ !== undefined || (etaInWorkersBy(spec) !== undefined && inFlight !== 0)) &&
      'tasks with an eta are held by its workers and were not searched; celery inspect scheduled shows them',
    movedFrom.some(({ waiting }) => waiting !== 0) &&
      'tasks may still be waiting under its previous connection or queueName; kubectl arpeggio why shows where',
  ];
}

export function notDroppedText(count: number): string {
  const why =
    'each may be part of a chord, and only a worker can check that, because the message body is not JSON or is ' +
    'very long';
  return `${numberText(count)} of the tasks were not dropped: ${why}; revoke them with celery control revoke`;
}
