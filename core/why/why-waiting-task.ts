// Implements `kubectl arpeggio why` for a task that waits in a queue: gives its position, and explains why the queue is
// not faster or why the task's key blocks it.
import { positionText } from '../queue-contents/waiting/waiting-words.ts';
import type { QueuedTaskFields } from '../resources/queue-contents/queued-task.ts';
import { holdOf, wayOutFor } from './key-waits.ts';
import { queuesByName } from './look-up.ts';
import { together } from './together.ts';
import { whyQueue } from './why-queue.ts';
import { whyStray } from './why-stray.ts';
import { holdsUp, type Surroundings, type Why } from './why.ts';

/** Also handles a task in a stray queue. */
export function whyWaitingTask(task: QueuedTaskFields, around: Surroundings, namespace: string): Why {
  const place = `${task.task} ${task.taskId} ${positionText(task)}`;
  if (task.stray !== undefined) {
    const stray = whyStray(task.queue, task.stray, namespace);
    return { ...stray, sentence: `${place}; ${stray.sentence}` };
  }
  const [queue] = queuesByName(around.queues ?? [], [task.queue]);
  const why = withQueue(task, { place, namespace }, queue && whyQueue(queue, around));
  return together([why, wayOutFor(task.parked)]);
}

function withQueue(
  { parked, scheduled, queue }: QueuedTaskFields,
  { place, namespace }: { readonly place: string; readonly namespace: string },
  why: Why | undefined,
): Why {
  if (why !== undefined && holdsUp(why)) return { ...why, sentence: `${place}; ${why.sentence}` };
  // More pods do not help a task that is blocked by its key.
  const hold = parked && holdOf(parked, { namespace, name: queue });
  if (hold !== undefined) return { ...hold, sentence: place };
  const waitsForNoWorker = scheduled === true || parked?.reason === 'Suspended';
  if (why?.cause === undefined || waitsForNoWorker) return { sentence: place };
  return { ...why, sentence: `${place}; ${why.sentence}` };
}
