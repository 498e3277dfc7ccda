// Detects and removes a message at the front of a Redis list that is too large for the operator to read. Such a message
// would otherwise block its queue of canvases.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { withBrokerErrors } from '../broker-errors.ts';

/** A message that is too large to read. Only its id and its first characters are known. */
export interface OversizedMessage {
  /** Empty if the message has no id. */
  readonly id: string;
  readonly start: string;
}

/** Both scripts check the oldest message of a list. KEYS: the list. ARGV: the maximum size that can be read. */
const checkOldest = `
local text = redis.call('LINDEX', KEYS[1], -1)
if not text or #text <= tonumber(ARGV[1]) then return false end
local at = string.find(text, '"id":', 1, true)
local id = at and string.match(text, '^"id":%s*"([^"]*)"', at) or ''
`;
const find = redisScript(`${checkOldest} return {id, string.sub(text, 1, 1000)}`);
const remove = redisScript(`${checkOldest} if id == ARGV[2] then redis.call('RPOP', KEYS[1]) end`);

/** Returns the oldest message of a list, if it is too large to read. Throws `BrokerUnavailable`. */
export async function findOversized(client: Redis, list: string): Promise<OversizedMessage | undefined> {
  const [id, start] = ((await withBrokerErrors(find.run(client, [list], [limits.messageBytes]))) ??
    []) as readonly string[];
  return id === undefined ? undefined : { id, start: (start ?? '').replaceAll('\uFFFD', '?') };
}

/** Removes the message, if it is still the oldest. Throws `BrokerUnavailable`. */
export async function removeOversized(client: Redis, list: string, { id }: OversizedMessage): Promise<void> {
  await withBrokerErrors(remove.run(client, [list], [limits.messageBytes, id]));
}
