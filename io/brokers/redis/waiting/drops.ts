// Access to drops in Redis. A drop is a batch of waiting messages that a user has deleted from a queue. Redis retains
// them until their outcomes are stored, so that the operator can finish a drop that was interrupted.
import type { Redis } from 'ioredis';
import { BrokerKeys } from '../../broker-keys.ts';
import type { Drop } from '../../waiting-search.ts';
import { withBrokerErrors } from '../broker-errors.ts';

interface RedisLocation {
  readonly client: Redis;
  readonly prefix: string;
}

const MAX_DROPS = 100;

/** The messages that one call has removed from a queue. The name is a UUID, a space and the queue. */
export function dropNamed({ client, prefix }: RedisLocation, name: string): Drop {
  const { drops } = new BrokerKeys(prefix);
  const key = `${drops}:${name}`;
  return {
    queue: name.slice(name.indexOf(' ') + 1),
    texts: () => withBrokerErrors(client.lrange(key, 0, -1)),
    forget: async () => {
      await withBrokerErrors(client.unlink(key));
      await withBrokerErrors(client.zrem(drops, name));
    },
  };
}

/** Returns some unfinished drops that started at least `forSeconds` ago. */
export async function findUnfinishedDrops(location: RedisLocation, forSeconds: number): Promise<readonly Drop[]> {
  const { client, prefix } = location;
  const found = await withBrokerErrors(
    client.zrange(new BrokerKeys(prefix).drops, '0', String(MAX_DROPS - 1), 'WITHSCORES'),
  );
  if (found.length === 0) return [];
  const [now] = await withBrokerErrors(client.time());
  const names = found.filter((_each, at) => at % 2 === 0 && Number(found[at + 1]) <= Number(now) - forSeconds);
  return names.map((name) => dropNamed(location, name));
}
