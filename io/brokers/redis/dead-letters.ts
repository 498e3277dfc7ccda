// Changes a queue's list of dead letters in Redis: sends a dead letter's message to its queue again, and deletes the
// dead letters that exceed the retention.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { DEAD_LETTER_BATCH_SIZE } from '../broker-keys.ts';
import type { DeadLetterRetention } from '../queue-contents.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { takeEntry } from './waiting/list-contents.ts';
import { pruneDeadLettersLua, resendDeadLetterLua } from '../lua-scripts.ts';

const sendAgainScript = redisScript(resendDeadLetterLua);

export interface DeadLetterLocation {
  /** The list of dead letters. */
  readonly list: string;
  readonly mark: string;
}

export interface ResendTarget {
  readonly list: string;
  /** The queue's wake-up list, if workers claim from `list`. */
  readonly wakeList: string | undefined;
  /** The queue, if the list holds the messages of all queues. A topic exchange may have routed the message by another key. */
  readonly routingKey?: string;
}

/** Sends a dead letter again, and removes it. Resolves to whether it was there. Throws `BrokerUnavailable`. */
export function resendDeadLetter(client: Redis, location: DeadLetterLocation, target: ResendTarget): Promise<boolean> {
  const { list, wakeList, routingKey } = target;
  const keys = wakeList === undefined ? [list] : [list, wakeList];
  return takeEntry(client, location, {
    script: sendAgainScript,
    keys,
    args: routingKey === undefined ? [] : [routingKey],
  });
}

const dropOld = redisScript(pruneDeadLettersLua);

/** Deletes the old dead letters of a queue, and resolves to their number. Throws `BrokerUnavailable`. */
export async function pruneDeadLetters(
  client: Redis,
  list: string,
  { maxCount, sinceMs }: DeadLetterRetention,
): Promise<number> {
  const since = sinceMs === undefined ? '' : new Date(sinceMs).toISOString();
  let dropped = 0;
  for (;;) {
    const more = Number(await withBrokerErrors(dropOld.run(client, [list], [maxCount, since])));
    dropped += more;
    if (more < DEAD_LETTER_BATCH_SIZE) return dropped;
  }
}
