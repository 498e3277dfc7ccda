// Implements `kubectl arpeggio why` for a stray queue: one in which tasks wait although it has no TaskQueue, often
// because a sender misspelled its name.
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { Stray } from '#core/resources/queue-contents/stray.ts';
import { shellQuote } from '../suggested-commands.ts';
import type { Why } from '../why.ts';

/** It is not known whether workers outside Arpeggio serve a stray queue. */
export function whyStray(queue: string, { connection, waiting, nearest, countOnly }: Stray, namespace: string): Why {
  const tasks = waiting === 1 ? '1 task waits' : `${numberText(waiting)} tasks wait`;
  const meant = nearest === undefined ? '' : ` (did the sender mean ${nearest}?)`;
  const advice =
    `correct the queue name in the sender, or create a TaskQueue with queueName ${queue} and add it to ` +
    'spec.queues of a WorkerPool; that pool then also runs the tasks that are already waiting' +
    (countOnly === true ? ', so do not serve a queue of dead letters' : '');
  return {
    sentence:
      `${tasks} in queue ${queue} of connection ${connection}, which has no TaskQueue${meant}; unless workers ` +
      `outside Arpeggio consume that queue, ${advice}`,
    command:
      countOnly === true
        ? `kubectl get taskqueues -n ${namespace}`
        : `kubectl get queuedtasks -n ${namespace} --field-selector ${shellQuote(`queue=${queue}`)} -o wide`,
  };
}
