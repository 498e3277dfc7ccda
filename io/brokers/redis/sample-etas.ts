// Samples the etas of the messages in a queue's Redis lists, so that the operator can tell whether its backlog is not
// due yet.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { sampleLimits } from '../schedule.ts';
import { withBrokerErrors } from './broker-errors.ts';

/**
 * Reads messages at even intervals, so that each list counts by its length. The body cannot match the pattern, since
 * base64 contains no quotes. KEYS: the lists of a queue.
 */
const sample = redisScript(`
local lengths, total, etas, bytes = {}, 0, {}, 0
for i, list in ipairs(KEYS) do
  lengths[i] = redis.call('LLEN', list)
  total = total + lengths[i]
end
local count, list, before = math.min(total, ${sampleLimits.messages}), 1, 0
for n = 0, count - 1 do
  if bytes > ${sampleLimits.bytes} then break end
  local at = math.floor(n * total / count)
  while at >= before + lengths[list] do before, list = before + lengths[list], list + 1 end
  local text = redis.call('LINDEX', KEYS[list], before - at - 1)
  local found = string.find(text, '"eta":', 1, true)
  bytes = bytes + #text
  etas[n + 1] = found and string.match(text, '^%s*"([^"]*)"', found + 6) or ''
end
return etas
`);

/** Implements `OperatorSchedule.sampleEtas` for these lists. Changes nothing. */
export async function sampleEtasIn(client: Redis, lists: readonly string[]): Promise<readonly string[]> {
  return lists.length === 0 ? [] : ((await withBrokerErrors(sample.run(client, lists, []))) as readonly string[]);
}
