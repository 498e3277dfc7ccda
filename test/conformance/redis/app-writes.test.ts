// In a full Redis the launcher replays a task's refused MULTI through a script, which has to behave as MULTI does.
import { afterEach, expect, test } from 'vitest';
import { runCommandsLua } from '#io/brokers/lua-scripts.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
afterEach(() => redis.client().config('SET', 'maxmemory', '0'));

/** A Redis that has the key `text`, and has used up its reserve. */
async function fullRedis() {
  const client = redis.client();
  await client.flushall();
  await client.set('text', 'old');
  await client.config('SET', 'maxmemory', '1');
  const replay = (mode: string, ...commands: string[][]): Promise<unknown> =>
    client.eval(runCommandsLua, 0, mode, 'own', ...commands.flatMap((words) => [words.length, ...words]));
  return { client, replay };
}

test("when Redis is far over `maxmemory`, an app's transaction has no effect at all, even if it begins with a DEL or a PUBLISH", async () => {
  const { client, replay } = await fullRedis();
  const push = ['RPUSH', 'list', 'item'];
  await expect(replay('AppReserve', ['DEL', 'text'], push)).rejects.toThrow('OOM');
  await expect(replay('AppReserve', ['PUBLISH', 'channel', 'message'], push)).rejects.toThrow('OOM');
  expect([await client.get('text'), await client.exists('list')]).toEqual(['old', 0]);
  expect(await client.info('commandstats')).not.toContain('cmdstat_publish');
});

test("when one Redis command in an app's batch of writes fails, its reply is the error, and the later commands still run", async () => {
  const { client, replay } = await fullRedis();
  const replies = await replay('AppBounded', ['RPUSH', 'text', 'item'], ['RPUSH', 'list', 'item']);
  expect(replies).toMatchObject([{ message: expect.stringContaining('WRONGTYPE') as unknown }, 1]);
  expect(await client.lrange('list', 0, -1)).toEqual(['item']);
});
