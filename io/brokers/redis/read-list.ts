// Reads the messages of one Redis list, the newest first, up to a limit in number and bytes. The broker uses it to find
// or withdraw messages by id, and needs to know whether it has seen the complete list.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** Maximum number of messages that are searched in each priority list. */
const MAX_MESSAGES = 10_000;
/** Maximum size of these messages. The operator accepts no reply larger than `limits.replyBytes`. */
const MAX_BYTES = limits.replyBytes / 2;
/** How many bytes the script reads at a time, if messages are of similar length. */
const BATCH_BYTES = 1024 * 1024;

/**
 * Returns 1 if it has read all elements and otherwise 0, and the texts. KEYS: a list. ARGV: the maximum number of
 * messages, and of bytes.
 */
const readFirst = redisScript(`
local most, mostBytes, look = tonumber(ARGV[1]), tonumber(ARGV[2]), 1
local texts, bytes = {}, 0
while #texts < most do
  local part = redis.call('LRANGE', KEYS[1], #texts, math.min(#texts + look, most) - 1)
  for _, text in ipairs(part) do
    bytes = bytes + #text
    if bytes > mostBytes then return {0, texts} end
    texts[#texts + 1] = text
  end
  if #part < look and #texts < most then return {1, texts} end
  look = math.max(1, math.min(500, math.floor(${BATCH_BYTES} * #texts / math.max(1, bytes))))
end
return {0, texts}
`);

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
