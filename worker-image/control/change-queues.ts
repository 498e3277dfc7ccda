// Handles Celery's remote control commands `add_consumer` and `cancel_consumer` in the TypeScript worker.
import type { ControlCommand } from './controlled-worker.ts';

const missingQueueName = { error: 'the name of the queue is missing' };

/** Consumes from one more queue until this worker exits, as Celery's workers do. */
export const addConsumer: ControlCommand = ({ arguments: args }, { queues }) => {
  const { queue, exchange, routing_key: routingKey } = args;
  if (typeof queue !== 'string' || queue === '') return missingQueueName;
  // A client that does not set them sends null.
  if ([exchange, routingKey].some((name) => typeof name === 'string' && name !== queue))
    return {
      error:
        `this worker supports only queue names, not exchanges or routing keys: bind ${queue} in the broker, and ` +
        'leave out the exchange',
    };
  queues.add(queue);
  return { ok: `add consumer ${queue}` };
};

/** Stops consuming from a queue. Tasks that this worker has already claimed run to completion. */
export const cancelConsumer: ControlCommand = ({ arguments: args }, { queues }) => {
  const { queue } = args;
  if (typeof queue !== 'string' || queue === '') return missingQueueName;
  queues.cancel(queue);
  return { ok: `no longer consuming from ${queue}` };
};
