// Implements `kubectl arpeggio why` for a task that waits in a queue: gives its position, and explains why the queue is
// not faster or why the task's key blocks it.
import { positionText } from '../../queue-contents/waiting/waiting-messages.ts';
import type { QueuedTaskFields } from '../../resources/queue-contents/queued-task.ts';
import { parkedCauseOf, adviceForParked } from './key-waits.ts';
import { queuesByName } from '../object-indexes.ts';
import { combineWhys } from '../combine-explanations.ts';
import { whyQueue } from './why-queue.ts';
import { whyStray } from './why-stray.ts';
import { isBlockingCause, type WhyContext, type Why } from '../why.ts';

/** Also handles a task in a stray queue. */
export function whyWaitingTask(task: QueuedTaskFields, context: WhyContext, namespace: string): Why {
  const position = `${task.task} ${task.taskId} ${positionText(task)}`;
  if (task.stray !== undefined) {
    const stray = whyStray(task.queue, task.stray, namespace);
    return { ...stray, sentence: `${position}; ${stray.sentence}` };
  }
  const [queue] = queuesByName(context.queues ?? [], [task.queue]);
  const why = withQueue(task, { position, namespace }, queue && whyQueue(queue, context));
  return combineWhys([why, adviceForParked(task.parked)]);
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
