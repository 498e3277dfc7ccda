// Reads the messages of one Redis list, the newest first, up to a limit in number and bytes. The broker uses it to find
// or withdraw messages by id, and needs to know whether it has seen the complete list.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { readNewestLua } from '../lua-scripts.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** Maximum number of messages that are searched in each priority list. */
const MAX_MESSAGES = 10_000;
/** Maximum size of these messages. The operator accepts no reply larger than `limits.replyBytes`. */
const MAX_BYTES = limits.replyBytes / 2;

const readFirst = redisScript(readNewestLua);

export interface ListRead {
  readonly texts: readonly string[];
  /** Whether these are all messages of the list. */
  readonly isWhole: boolean;
}

/** Reads a queue's list from the end at which messages arrive. Throws `BrokerUnavailable`. */
export async function readList(client: Redis, list: string): Promise<ListRead> {
  const reply = await withBrokerErrors(readFirst.run(client, [list], [MAX_MESSAGES, MAX_BYTES]));
  const [isWhole, texts] = reply as [number, string[]];
  return { texts, isWhole: isWhole === 1 };
}
