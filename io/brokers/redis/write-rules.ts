// Stores the traffic rules of queues in Redis, where the workers' claim scripts enforce them. The operator calls it
// when a TaskQueue changes.
import type { Redis } from 'ioredis';
import { storedRulesText, type TrafficRules } from '#core/traffic/traffic-rules.ts';
import { withBoundedWrites } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { wakeWorkerLua } from '../lua-scripts.ts';

/**
 * Stores rules, and wakes one worker of each queue, since it may be able to claim messages now. KEYS: the rules, and
 * the hash of queues that retain failures. ARGV: for each queue its name, its wake-up list, and its value for each key
 * or an empty string.
 */
const writeAll = redisScript(
  withBoundedWrites(`${wakeWorkerLua}
for i = 1, #ARGV, 4 do
  for k = 1, 2 do
    if ARGV[i + 1 + k] == '' then redis.call('HDEL', KEYS[k], ARGV[i])
    else redis.call('HSET', KEYS[k], ARGV[i], ARGV[i + 1 + k]) end
  end
  ring(ARGV[i + 1])
end
return #ARGV / 4
`),
);

export async function writeRules(
  { client, keys }: { readonly client: Redis; readonly keys: BrokerKeys },
  rules: ReadonlyMap<string, TrafficRules | undefined>,
): Promise<void> {
  const args = [...rules].flatMap(([queue, each]) => [
    queue,
    keys.wakeList(queue),
    storedRulesText(each) ?? '',
    each?.keptFailures ?? '',
  ]);
  if (args.length > 0) await withBrokerErrors(writeAll.run(client, [keys.traffic, keys.keptFailures], args));
}
