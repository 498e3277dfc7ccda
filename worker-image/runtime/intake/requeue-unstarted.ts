import { markUnstarted } from '#core/celery/headers/redelivery.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { WorkerPorts } from '../worker-ports.ts';

/**
 * Requeues messages that the worker has claimed but not started. If that fails, they are requeued before the next
 * claim, or when the worker exits.
 */
export async function requeue(
  deliveries: readonly Delivery[],
  { consumer, lease, log }: Pick<WorkerPorts, 'consumer' | 'lease' | 'log'>,
): Promise<void> {
  if (deliveries.length === 0) return;
  try {
    await consumer.requeue(deliveries.map(markedAsUnstarted));
    lease.released(deliveries.map(({ tag }) => tag));
  } catch (error) {
    const fields = { error: (error as Error).message };
    log.warn(fields, 'could not requeue unstarted messages; trying again before fetching more');
  }
}

function markedAsUnstarted(delivery: Delivery): Delivery {
  return delivery.isLined === true ? { ...delivery, text: markUnstarted(delivery.text, delivery.tag) } : delivery;
}
