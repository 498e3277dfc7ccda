// A Vitest fixture that gives a test file its own Redis server.
import type { Redis } from 'ioredis';
import { afterAll, beforeAll } from 'vitest';
import { withAccount, withDatabase, type TestConnection } from '../connection.ts';
import { startRedis, type RedisOptions, type RunningRedis } from '../redis.ts';
import { redisClient } from '../runs/run-stores.ts';
import { brokerKeysOf, resultKeysOf, type PrefixedKeys } from './clients.ts';

/**
 * A Redis for the tests of one file. It runs from before the first test until after the last, and closes the clients
 * that it opened.
 */
export interface RedisFixture {
  /** A connection to it. Each `index` has its own databases. Call it within a test or a hook. */
  connection(index?: number): Required<TestConnection>;
  /** A client for the keys of that connection's broker. It adds their prefix. */
  brokerKeys(index?: number): PrefixedKeys;
  /** The same for its results. */
  resultKeys(index?: number): PrefixedKeys;
  /** The URL of one of its databases, by default 0. Call it within a test or a hook. */
  url(db?: number): string;
  /** Opens a client of one of its databases, by default 0, as an account (`name:password`) or as the default user. */
  client(options?: { readonly db?: number; readonly account?: string }): Redis;
}

type FixtureOptions = RedisOptions & {
  /** Results get no prefix, because the file reads those of Celery 5.2 or 5.4. `forRelease` does so for one connection. */
  readonly forOldCelery?: boolean;
};

/** Registers hooks that start and stop the server. Call it outside of tests, where hooks can be registered. */
export function redisFixture(options: () => FixtureOptions = () => ({})): RedisFixture {
  let redis: RunningRedis;
  const clients: Redis[] = [];
  beforeAll(async () => {
    redis = await startRedis(options());
  });
  afterAll(async () => {
    for (const each of clients) each.disconnect();
    await redis.stop();
  });
  const connection: RedisFixture['connection'] = (index) => ({
    ...redis.connection(index),
    ...(options().forOldCelery === true && { resultKeyPrefix: '' }),
  });
  return {
    connection,
    brokerKeys: (index) => brokerKeysOf(connection(index)),
    resultKeys: (index) => resultKeysOf(connection(index)),
    url: (db = 0) => withDatabase(redis.url, db),
    client: ({ db, account } = {}) => {
      const url = account === undefined ? redis.url : withAccount(redis.url, account);
      const opened = redisClient(url, db);
      clients.push(opened);
      return opened;
    },
  };
}
