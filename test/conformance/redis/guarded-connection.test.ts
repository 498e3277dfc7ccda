import { createServer, type Server } from 'node:net';
import type { LookupAddress } from 'node:dns';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { connectRedis } from '#io/redis/connect-redis.ts';
import type { AddressGuard } from '#io/redis/guarded-connector.ts';
import { describeRedisFailure } from '#io/redis/redis-failure.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

// No password, because the same addresses lead to stub servers.
const redis = redisFixture(() => ({ plain: true }));
const servers: Server[] = [];

afterEach(() => {
  for (const each of servers.splice(0)) each.close();
});

/** A server on loopback that counts who comes. */
async function counting(): Promise<{ readonly port: number; readonly came: () => number }> {
  let came = 0;
  const server = createServer((socket) => {
    came += 1;
    socket.destroy();
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { port: (server.address() as AddressInfo).port, came: () => came };
}

/** The operator's clients, for a name that resolves as it is told, anew each time. */
function connecting(port: number, answers: readonly (readonly string[])[], guard: AddressGuard = {}) {
  const asked: string[] = [];
  const resolve: AddressGuard['resolve'] = (name, _options, done) => {
    const found: LookupAddress[] = (answers[asked.length] ?? answers.at(-1) ?? []).map((address) => ({
      address,
      family: address.includes(':') ? 6 : 4,
    }));
    asked.push(name);
    done(null, found);
  };
  const url = `redis://redis.example.com:${port}/0`;
  const parsed = parseConnection({ broker: url, results: url }, { allowedHosts: ['*.example.com'] });
  if (!parsed.ok) throw new Error(parsed.error.message);
  const address = parsed.value.operatorBroker;
  const connect = () => connectRedis({ address, name: 'test', commandTimeoutMs: 5_000, guard: { resolve, ...guard } });
  return { connect, address, asked };
}

describe('a Redis host name in a connection Secret', () => {
  test.each([['127.0.0.1'], ['::1'], ['::ffff:127.0.0.1'], ['0.0.0.0'], ['::1', '127.0.0.1']])(
    'that resolves to %s is refused without connecting',
    async (...found) => {
      const { port, came } = await counting();
      const { connect, address } = connecting(port, [found]);
      const error: unknown = await connect().then(
        () => undefined,
        (reason: unknown) => reason,
      );
      const failure = describeRedisFailure(address, error);
      expect(failure.reason).toBe('HostNotAllowed');
      expect(failure.message).toContain(`redis.example.com resolves to ${found.join(', ')}`);
      expect(came()).toBe(0);
    },
  );

  test('is resolved again on every connect, and refused once it resolves only to forbidden addresses', async () => {
    const port = Number(new URL(redis.url()).port);
    // For the test one address of loopback is another machine.
    const isRefused = (address: string): boolean => address !== '127.0.0.1';
    const { connect, asked } = connecting(port, [['127.0.0.9', '127.0.0.1'], ['127.0.0.9']], { isRefused });
    const client = await connect();
    expect(await client.ping()).toBe('PONG');
    client.disconnect();
    await expect(connect()).rejects.toMatchObject({ code: 'EADDRNOTALLOWED' });
    expect(asked).toEqual(['redis.example.com', 'redis.example.com']);
  });

  test('may resolve to the local machine if an administrator configured that host', async () => {
    const url = redis.url().replace('127.0.0.1', 'localhost');
    const parsed = parseConnection({ broker: url, results: url }, { allowedHosts: ['localhost'] });
    if (!parsed.ok) throw new Error(parsed.error.message);
    const client = await connectRedis({ address: parsed.value.operatorBroker, name: 'test', commandTimeoutMs: 5_000 });
    expect(await client.ping()).toBe('PONG');
    client.disconnect();
  });
});
