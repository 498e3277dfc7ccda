// Detects that a Redis of a connection evicts keys, or is configured so that it could. `ConnectionSupervisor` polls this
// and puts the warning into the connection's state.
import type { Redis } from 'ioredis';
import { formatRedisServer, type RedisAddress } from '#core/connection/redis-address.ts';
import { EvictionWatch } from '#io/redis/eviction-watch.ts';
import type { RedisServer } from '#io/redis/probe-server.ts';
import type { ConnectionFailure } from './connection-state.ts';

interface Side {
  readonly address: RedisAddress;
  readonly redis: Redis;
  readonly server: RedisServer;
}

/** Watches each distinct Redis server of a connection for key eviction. */
export class ConnectionEvictions {
  readonly #watches: readonly { readonly address: RedisAddress; readonly watch: EvictionWatch }[];

  constructor(sides: readonly Side[]) {
    const servers = new Map(sides.map((side) => [side.server.runId, side]));
    this.#watches = [...servers.values()].map(({ address, redis, server }) => ({
      address,
      watch: new EvictionWatch(redis, server.info),
    }));
  }

  get warning(): ConnectionFailure | undefined {
    const found = this.#watches.flatMap(({ address, watch: { found: each } }) =>
      each === undefined
        ? []
        : [{ reason: each.reason, message: `the Redis at ${formatRedisServer(address)} ${each.says}` }],
    );
    const first = found.find(({ reason }) => reason === 'KeysEvicted') ?? found[0];
    return first && { reason: first.reason, message: found.map(({ message }) => message).join('; ') };
  }

  async poll(nowMs: number): Promise<void> {
    await Promise.all(this.#watches.map(({ watch }) => watch.poll(nowMs)));
  }
}
