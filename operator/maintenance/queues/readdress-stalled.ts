// Background job that rescues stuck priority messages. Celery keeps each priority level of a Redis queue in a separate
// list, and a message in a list that the workers do not read would never run.
import { unservedTaskQueues } from '../../observed/diagnoses/unserved-queues.ts';
import type { Job } from '../job.ts';

const message = 'could not move messages with a priority to the Redis lists that the Celery workers consume';

/**
 * If a queue is stalled, moves its priority messages to the lists that its Celery workers read. The messages may have
 * been sent before the workers started, or before the connection named their lists.
 */
export const readdressStalled: Job = ({ stalled, reflectors, log }) => ({
  onConnection: ({ connection: { broker, ref }, attempt }) => ({
    see: ({ reading }) => {
      for (const queue of reading?.unread ?? []) {
        const onWire = { ref, queueName: queue };
        if (stalled.isStalled(onWire) !== true || unservedTaskQueues(reflectors, onWire).length === 0) continue;
        void attempt({ key: queue, message, about: { queue } }, async () => {
          const moved = await broker.readdress(queue);
          log.info(
            { ...ref, queue, moved },
            'moved messages with a priority to the Redis lists that the Celery workers consume',
          );
        });
      }
    },
  }),
});
