import { expect, test } from 'vitest';
import { RedisCanvases } from '#io/brokers/redis/canvases/redis-canvases.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const server = redisFixture();

/** The server makes the text itself, which is quicker than to send it. */
const pushHuge = `
redis.call('SETRANGE', 'filler', 7e7, 'x')
return redis.call('LPUSH', 'flows', '{"body": "' .. redis.call('GET', 'filler') .. '"' .. ARGV[1] .. '}')`;

test('a canvas message that is too large to read can still be identified by its task id, and be removed or turned into a dead letter', async () => {
  const client = server.client();
  const options = { client, openSubscriber: () => server.client(), db: 0, prefix: '' };
  const canvases = new RedisCanvases(options);
  await client.eval(pushHuge, 0, ', "headers": {"id": "huge"}');
  await client.eval(pushHuge, 0, '');
  await client.lpush('flows', 'next');
  const [huge] = await canvases.oldest('flows', 8);
  expect([huge?.oversizedId, huge?.text.length]).toEqual(['huge', 1_000]);
  await huge?.remove();
  const [nameless] = await canvases.oldest('flows', 8);
  expect(nameless?.oversizedId).toBe('');
  await nameless?.deadLetter({ reason: 'TooLarge', message: 'too large' });
  expect((await canvases.oldest('flows', 8)).map(({ text }) => text)).toEqual(['next']);
  expect(await client.llen('arp:dead:flows')).toBe(1);
  canvases.close();
});
