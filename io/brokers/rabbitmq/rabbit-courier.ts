import type { Courier } from '../redis/redis-settlements.ts';
import type { TakenMessages } from './held-messages/taken-messages.ts';
import { sendDueBy } from './send-due.ts';
import { SureSender } from './sure-sender.ts';
import { WishedQueues, type WishedQueuesPorts } from './wished-queues.ts';

/**
 * Sends what the tasks of a worker leave behind. If the worker itself serves a full queue, the message goes to Redis, from
 * where such workers take messages first. Otherwise all of them might wait for room that only they can make.
 */
export function openCourier(
  ports: WishedQueuesPorts & { readonly queues: readonly string[] },
  taken: Pick<TakenMessages, 'byTag' | 'staying'>,
): Courier {
  const queues = new WishedQueues(ports);
  const sender = new SureSender(queues);
  const own = new Set(ports.queues);
  return {
    hasTag: (tag) => taken.byTag.has(tag),
    sendDue: sendDueBy(queues),
    send: async (publications) => {
      const back = new Set(publications.filter((each) => taken.staying.has(each)));
      const others = publications.filter((each) => !back.has(each)).map((each) => ({ ...each, about: each }));
      return new Set([...back, ...(await sender.send(others, (queue) => own.has(queue)))]);
    },
  };
}
