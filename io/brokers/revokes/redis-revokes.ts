/** The operator's side of the stored revokes. `discards.lua` has the keys, and checks them when a message is taken. */
import type { Redis } from 'ioredis';
import { revokedIds, revokedStamps, type ControlRequest } from '#core/celery/control-message.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { RedisLines, type RedisLinesOptions } from '../key-lines/redis-lines.ts';
import { expireRevokesLua } from '../lua-scripts.ts';
import { answered } from '../redis/answered.ts';
import type { RedisSchedule } from '../redis/redis-schedule.ts';
import type { OperatorSchedule } from '../schedule.ts';

const expire = redisScript(expireRevokesLua);

export function revokesOnRedis(
  schedule: RedisSchedule,
  options: RedisLinesOptions,
): Pick<OperatorSchedule, 'storeRevoke' | 'expireRevokes'> {
  const { client, prefix } = options;
  const lines = new RedisLines(options);
  return {
    storeRevoke: async (request: ControlRequest) => {
      const stamps = revokedStamps(request);
      if (stamps !== undefined) return schedule.revokeStamps(stamps);
      const ids = revokedIds(request);
      await schedule.revoke(ids);
      for (const queue of await answered(client.smembers(new BrokerKeys(prefix).linedQueues)))
        await lines.revoke(queue, ids);
    },
    expireRevokes: (isIdleByQueue) => expireRevokes(client, prefix, isIdleByQueue),
  };
}

async function expireRevokes(
  client: Redis,
  prefix: string,
  isIdleByQueue: ReadonlyMap<string, boolean>,
): Promise<'NoneLeft' | 'Done' | 'Unfinished'> {
  const queues = [...isIdleByQueue].flatMap(([queue, isIdle]) => [queue, isIdle ? 1 : 0]);
  const answer = await answered(expire.run(client, [], [prefix, ...queues]));
  if (answer === -1) return 'NoneLeft';
  return answer === 1 ? 'Unfinished' : 'Done';
}
