// Finds stray queues on RabbitMQ: those in which messages wait although no TaskQueue describes them. AMQP cannot list
// queues, so this needs the management API.
import type { OtherQueues } from '../queue-contents.ts';
import { listDurableQueues, ManagementUnavailable, type ManagementOptions } from './declarations/management-api.ts';

const MAX_QUEUES = 500;
/** The queues of Celery's remote control, events and delayed delivery. */
const notForTasks = /(^|\.)pidbox$|^celeryev(\.|$)|^celery_delayed_\d+$/;

/** Finds the queues of the virtual host that have waiting messages, other than the known ones, the longest first. */
export async function otherQueuesOnRabbit(
  management: ManagementOptions,
  known: ReadonlySet<string>,
): Promise<OtherQueues> {
  try {
    const others = (await listDurableQueues(management))
      .filter(({ name, waiting }) => waiting > 0 && !known.has(name) && !notForTasks.test(name))
      .sort((one, other) => other.waiting - one.waiting);
    const gap = others.length > MAX_QUEUES ? { unseen: 'RabbitMQ has too many queues' } : {};
    return { queues: others.slice(0, MAX_QUEUES), ...gap };
  } catch (error) {
    if (!(error instanceof ManagementUnavailable)) throw error;
    return { queues: [], unseen: error.message };
  }
}
