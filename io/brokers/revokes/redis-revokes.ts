// The operator's side of stored revokes. It records in Redis each revoke that a client broadcasts, so that it also
// reaches workers that start later, and expires those that are no longer needed. `discards.lua` describes the keys, and
// checks them when a message is claimed.
import type { Redis } from 'ioredis';
import { revokedIds, revokedStamps, type ControlRequest } from '#core/celery/control/control-message.ts';
import { revokeUniqueCommand } from '#core/celery/headers/running-primary.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { RedisKeyQueues, type RedisKeyQueuesOptions } from '../keyed-queues/redis-key-queues.ts';
import { expireRevokesLua } from '../lua-scripts.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import type { RedisSchedule } from '../redis/redis-schedule.ts';
import type { OperatorSchedule, QueueActivity } from '../schedule.ts';

const expire = redisScript(expireRevokesLua);

export function revokesOnRedis(
  schedule: RedisSchedule,
  options: RedisKeyQueuesOptions,
): Pick<OperatorSchedule, 'storeRevoke' | 'expireRevokes'> {
  const { client, prefix } = options;
  const keyQueues = new RedisKeyQueues(options);
  return {
    storeRevoke: async (request: ControlRequest) => {
      const stamps = revokedStamps(request);
      if (stamps !== undefined) return schedule.revokeStamps(stamps);
      if (request.method !== revokeUniqueCommand) return schedule.revoke(revokedIds(request));
      // Workers get the same request, and terminate the running primary.
      for (const id of revokedIds(request)) await schedule.revoke(await keyQueues.revokeUnique(id));
    },
    expireRevokes: (activityByQueue) => expireRevokes(client, prefix, activityByQueue),
  };
}

async function expireRevokes(
  client: Redis,
  prefix: string,
  activityByQueue: ReadonlyMap<string, QueueActivity>,
): Promise<'NoneLeft' | 'Done' | 'Unfinished'> {
  const reply = await withBrokerErrors(expire.run(client, [], [prefix, ...[...activityByQueue].flat()]));
  if (reply === -1) return 'NoneLeft';
  return reply === 1 ? 'Unfinished' : 'Done';
}
