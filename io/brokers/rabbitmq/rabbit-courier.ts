import type { Courier } from '../redis/redis-settlements.ts';
import { sendDueBy } from './send-due.ts';
import { SureSender } from './sure-sender.ts';
import { WishedQueues, type WishedQueuesPorts } from './wished-queues.ts';

/**
 * Sends what the tasks of a worker leave behind. If the worker itself serves a full queue, the message goes to Redis, from
 * where such workers take messages first. Otherwise all of them might wait for room that only they can make.
 */
export function openCourier(
  ports: WishedQueuesPorts & { readonly queues: readonly string[] },
  hasTag: Courier['hasTag'],
): Courier {
  const queues = new WishedQueues(ports);
  const sender = new SureSender(queues);
  const own = new Set(ports.queues);
  return {
    hasTag,
    sendDue: sendDueBy(queues),
    send: (publications) =>
      sender.send(
        publications.map((each) => ({ ...each, about: each })),
        (queue) => own.has(queue),
      ),
  };
}
