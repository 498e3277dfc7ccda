import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import type { Connection } from '#core/connection/connection.ts';
import type { RedisAddress } from '#core/connection/redis-address.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import type { ConnectionRef } from './connection-state.ts';

/** Opens a dedicated Redis client for pub/sub subscriptions on one of a connection's servers. */
export function openSubscriber({ namespace, name }: ConnectionRef, { ca }: Connection, address: RedisAddress): Redis {
  return openRedis({ address, ca, name: `arpeggio-hears-${namespace}-${name}`, maxReplyBytes: limits.replyBytes });
}
