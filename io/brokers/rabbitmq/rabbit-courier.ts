// Publishes to RabbitMQ the messages that a worker's tasks produce, such as retries and the next steps of a chain. If a
// queue is full and this worker serves it, the message goes to Redis instead, from where such workers claim first.
// Otherwise all of them could wait for capacity that only they can free.
import type { Publication } from '../broker.ts';
import type { WorkerPublisher } from '../redis/redis-settlements.ts';
import type { TakenMessages } from './held-messages/taken-messages.ts';
import { sendDueBy } from './send-due.ts';
import { SureSender } from './sure-sender.ts';
import { DeclaredQueues, type DeclaredQueuesPorts } from './wished-queues.ts';

export interface RabbitWorkerPublisher extends WorkerPublisher {
  /** Starts publishing. A later `send` of these publications waits for that, and repeats only what has failed. */
  readonly sendAhead: (publications: readonly Publication[]) => void;
}

export function openWorkerPublisher(
  ports: DeclaredQueuesPorts & { readonly queues: readonly string[] },
  taken: Pick<TakenMessages, 'byTag' | 'staying'>,
): RabbitWorkerPublisher {
  const queues = new DeclaredQueues(ports);
  const sender = new SureSender(queues);
  const own = new Set(ports.queues);
  const sentAhead = new WeakMap<Publication, Promise<unknown>>();
  const send: WorkerPublisher['send'] = async (publications) => {
    const back = new Set(publications.filter((each) => taken.staying.has(each)));
    const others = publications.filter((each) => !back.has(each)).map((each) => ({ ...each, about: each }));
    return new Set([...back, ...(await sender.send(others, (queue) => own.has(queue)))]);
  };
  return {
    hasTag: (tag) => taken.byTag.has(tag),
    sendDue: sendDueBy(queues),
    sendAhead: (publications) => {
      const sending = send(publications).catch(() => undefined);
      for (const each of publications) sentAhead.set(each, sending);
    },
    send: async (publications) => {
      const underWay = publications.flatMap((each) => sentAhead.get(each) ?? []);
      if (underWay.length > 0) await Promise.all(underWay);
      return send(publications);
    },
  };
}
