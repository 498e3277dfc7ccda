import type { Publication } from '../broker.ts';
import { attemptKey } from '../message-text.ts';
import type { Courier } from '../redis/redis-settlements.ts';
import type { TakenMessages } from './held-messages/taken-messages.ts';
import { sendDueBy } from './send-due.ts';
import { SureSender } from './sure-sender.ts';
import { WishedQueues, type WishedQueuesPorts } from './wished-queues.ts';

/**
 * Sends what the tasks of a worker leave behind. If the worker itself serves a full queue, the message goes to Redis, from
 * where such workers take messages first. Otherwise all of them might wait for room that only they can make. So does a
 * message from the lines of a queue that its task puts back: it keeps its place, and no parker takes it for a copy.
 */
export function openCourier(
  ports: WishedQueuesPorts & { readonly queues: readonly string[] },
  taken: Pick<TakenMessages, 'byTag'>,
): Courier {
  const queues = new WishedQueues(ports);
  const sender = new SureSender(queues);
  const own = new Set(ports.queues);
  const isPutBack = ({ queue, text }: Publication): boolean => {
    const attempt = attemptKey(text);
    return [...taken.byTag.values()].some(
      (each) => each.isParked === true && each.queue === queue && attemptKey(each.text) === attempt,
    );
  };
  return {
    hasTag: (tag) => taken.byTag.has(tag),
    sendDue: sendDueBy(queues),
    send: async (publications) => {
      const back = new Set(publications.filter(isPutBack));
      const others = publications.filter((each) => !back.has(each)).map((each) => ({ ...each, about: each }));
      return new Set([...back, ...(await sender.send(others, (queue) => own.has(queue)))]);
    },
  };
}
