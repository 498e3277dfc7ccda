// Stores the traffic rules (pause, concurrency and rate limits) of queues in Redis, where the scripts with which
// workers take messages enforce them. The operator calls it when a TaskQueue changes.
import type { Redis } from 'ioredis';
import { storedRulesText, storedThrottleText, type TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { writeRulesLua } from '../lua-scripts.ts';

const writeAll = redisScript(writeRulesLua);

export async function writeRules(
  { client, keys }: { readonly client: Redis; readonly keys: BrokerKeys },
  rules: ReadonlyMap<string, TrafficRules | undefined>,
): Promise<void> {
  const args = [...rules].flatMap(([queue, each]) => [
    queue,
    keys.wakeList(queue),
    storedRulesText(each) ?? '',
    each?.keptFailures ?? '',
    storedThrottleText(each) ?? '',
  ]);
  if (args.length > 0)
    await withBrokerErrors(writeAll.run(client, [keys.traffic, keys.keptFailures, keys.throttleSettings], args));
}
