// Implements `kubectl arpeggio why` for a task that waits in a queue: gives its position, and explains why the queue is
// not faster or why the task's key blocks it.
import { positionText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { QueuedTaskFields } from '#core/resources/queue-contents/queued-task.ts';
import { longTaskAmong, waitsForSlot } from '../backlog/explain-backlog.ts';
import { parkedCauseOf, adviceForParked } from './key-waits.ts';
import { queuesByName } from '../object-indexes.ts';
import { combineWhys } from '../combine-explanations.ts';
import { constraintOf } from './queue-cause.ts';
import { whyQueue } from './why-queue.ts';
import { whyStray } from './why-stray.ts';
import { isBlockingCause, type ObservedQueue, type WhyContext, type Why } from '../why.ts';

/** Also handles a task in a stray queue. */
export function whyWaitingTask(task: QueuedTaskFields, context: WhyContext, namespace: string): Why {
  const position = `${task.task} ${task.taskId} ${positionText(task)}`;
  if (task.stray !== undefined) {
    const stray = whyStray(task.queue, task.stray, namespace);
    return { ...stray, sentence: `${position}; ${stray.sentence}` };
  }
  const [queue] = queuesByName(context.queues ?? [], [task.queue]);
  const ofQueue = queue && whyQueue(task.parked === undefined ? queue : withoutOtherKeys(queue, context), context);
  const why = withQueue(task, { position, namespace }, ofQueue);
  return combineWhys([
    isBlockingCause(why) ? why : withLongHolder(why, task.parked, context),
    adviceForParked(task.parked),
  ]);
}

/** A task that runs long blocks the tasks of other keys only if they wait for a slot. */
function withoutOtherKeys(queue: ObservedQueue, context: WhyContext): ObservedQueue {
  const { status } = queue;
  if (status?.diagnoses === undefined) return queue;
  const constraint = constraintOf(queue, context);
  if (waitsForSlot(constraint) || constraint.cause === 'MaxInFlight') return queue;
  return {
    ...queue,
    status: { ...status, diagnoses: status.diagnoses.filter(({ taskIds }) => taskIds === undefined) },
  };
}

/** Adds the task for which a parked task waits, if that one runs unusually long. */
export function withLongHolder<T extends Why>(why: T, parked: QueuedTaskFields['parked'], context: WhyContext): T {
  const holder = longTaskAmong([...(parked?.holders ?? []), parked?.survivor], context);
  return holder === undefined ? why : { ...why, ...holder, sentence: `${why.sentence}; ${holder.sentence}` };
}

function withQueue(
  { parked, scheduled, queue }: QueuedTaskFields,
  { position, namespace }: { readonly position: string; readonly namespace: string },
  why: Why | undefined,
): Why {
  if (why !== undefined && isBlockingCause(why)) return { ...why, sentence: `${position}; ${why.sentence}` };
  // More pods do not help a task that is blocked by its key.
  const keyCause = parked && parkedCauseOf(parked, { namespace, name: queue });
  if (keyCause !== undefined) return { ...keyCause, sentence: position };
  const waitsForNoWorker = scheduled === true || parked?.reason === 'Suspended';
  if (why?.cause === undefined || waitsForNoWorker) return { sentence: position };
  return { ...why, sentence: `${position}; ${why.sentence}` };
}
