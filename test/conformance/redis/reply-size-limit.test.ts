import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { limits } from '#core/base/limits.ts';
import type { Redis } from 'ioredis';
import { messageId } from '#io/brokers/message-text.ts';
import { heldIds } from '#io/brokers/redis/in-flight/pod-in-flight.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { readdress } from '#io/brokers/redis/redis-operator-broker.ts';
import { RedisControl } from '#io/brokers/redis/control/redis-control.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { connectRedis } from '#io/redis/connect-redis.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

// No password, because the same addresses lead to stub servers.
const redis = redisFixture(() => ({ plain: true }));
const servers: Server[] = [];
const mib = 1024 * 1024;

afterEach(() => {
  for (const each of servers.splice(0)) each.close();
});

/** Answers everything with OK, and PING with a text that never ends. */
async function endless(): Promise<{ readonly port: number; readonly sent: () => number }> {
  let sent = 0;
  const part = Buffer.alloc(64 * 1024, 'x');
  const pour = (socket: Socket): void => {
    while (!socket.destroyed && socket.write(part)) sent += part.length;
    if (!socket.destroyed) socket.once('drain', () => pour(socket));
  };
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (asked) => {
      if (!/ping/i.test(asked.toString('latin1'))) return void socket.write('+OK\r\n');
      socket.write('$400000000\r\n');
      pour(socket);
    });
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { port: (server.address() as AddressInfo).port, sent: () => sent };
}

const at = (port: number) => ({ tls: false, host: '127.0.0.1', port, db: 0 });

test('an endless Redis reply breaks the connection, and is not buffered', async () => {
  const { port, sent } = await endless();
  const client = await connectRedis({
    address: at(port),
    name: 't',
    commandTimeoutMs: 60_000,
    maxReplyBytes: 4 * mib,
  });
  await expect(client.ping()).rejects.toThrow();
  expect(sent()).toBeLessThan(40 * mib);
  expect(client.status).toBe('end');
});

test('any number of Redis replies is accepted if each is within the size limit', async () => {
  const port = Number(new URL(redis.url()).port);
  const client = await connectRedis({
    address: at(port),
    name: 't',
    commandTimeoutMs: 60_000,
    maxReplyBytes: 4 * mib,
  });
  const text = 'x'.repeat(3 * mib);
  await client.set('k', text);
  const all = await Promise.all(Array.from({ length: 10 }, () => client.get('k')));
  expect(all.every((each) => each === text)).toBe(true);
  for (let i = 0; i < 5; i += 1) expect(await client.get('k')).toBe(text);
  await client.append('k', text);
  await expect(client.get('k')).rejects.toThrow();
});

test('consecutive short Redis replies do not add up towards the size limit for one reply', async () => {
  const port = Number(new URL(redis.url()).port);
  const client = await connectRedis({
    address: at(port),
    name: 't',
    commandTimeoutMs: 60_000,
    maxReplyBytes: 64 * 1024,
  });
  await client.set('k', 'x'.repeat(1024));
  for (let i = 0; i < 200; i += 1) expect(await client.get('k')).toHaveLength(1024);
});

test('reading a queue whose messages together exceed the size limit for Redis replies does not break the connection', async () => {
  const port = Number(new URL(redis.url()).port);
  const bounds = { commandTimeoutMs: 60_000, maxReplyBytes: limits.replyBytes };
  const client = await connectRedis({ address: at(port), name: 't', ...bounds });
  const speaker = redis.client();
  const message = `{"id": "there", "body": "${'x'.repeat(2 * mib)}"}`;
  for (let bytes = 0; bytes <= limits.replyBytes; bytes += message.length) await speaker.lpush('large', message);
  const broker = new RedisBroker({ client, prefix: '' });
  // What lies deeper was not seen.
  expect(await broker.find('large', new Set(['there', 'lost']))).toEqual(new Set(['there', 'lost']));
  await speaker.ltrim('large', 0, 9);
  expect(await broker.find('large', new Set(['there', 'lost']))).toEqual(new Set(['there']));
  await speaker.del('large');
});

test('Redis replies about unacknowledged messages stay within the reply size limit, however large the messages are', async () => {
  const port = Number(new URL(redis.url()).port);
  const bounds = { commandTimeoutMs: 60_000, maxReplyBytes: 2 * limits.fetchedBytes };
  const client = await connectRedis({ address: at(port), name: 't', ...bounds });
  const held = Array.from({ length: 4 }, (_, i) => `arp:gone.1:held:${i}`);
  for (const [index, tag] of held.entries()) {
    const message = `{"id": "there", "body": "${'x'.repeat((index === 2 ? 12 : 5) * mib)}"}`;
    await redis.client().hset('unacked', tag, `[${message}, "", "held"]`);
  }
  const broker = new RedisBroker({ client, prefix: '' });
  expect(await broker.find('held', new Set(['there', 'lost']))).toEqual(new Set(['there']));
  expect(await heldIds(client, '', 'gone')).toHaveLength(held.length);
  expect(await broker.retire('gone', 'Stopped', 1)).toBe(held.length);
  await redis.client().del('held');
});

test('Redis replies stay within the reply size limit when workers answer `inspect` commands, however much the workers report', async () => {
  const port = Number(new URL(redis.url()).port);
  const bounds = { commandTimeoutMs: 60_000, maxReplyBytes: 2 * limits.fetchedBytes };
  const client = await connectRedis({ address: at(port), name: 't', ...bounds });
  const scheduled = [{ request: { id: 'later', args: ['x'.repeat(3 * mib)] } }];
  const answers: Readonly<Record<string, unknown>> = { active: [], query_task: {}, scheduled, stats: { uptime: 1 } };
  const controls = Array.from({ length: 5 }, () => {
    const openSubscriber = (): Redis => redis.client();
    return new RedisControl({ client: redis.client(), openSubscriber, db: 0, prefix: '' });
  });
  await Promise.all(controls.map((each, index) => each.listen(`pool@${index}`, ({ method }) => answers[method])));
  // While the clock stands still, no answer is too late.
  vi.useFakeTimers({ toFake: ['Date'] });
  const broker = new RedisBroker({ client, prefix: '', settleMs: 0 });
  const census = await broker.queryWorkers(new Set(['later', 'lost'])).finally(() => vi.useRealTimers());
  expect([census.holders.has('later'), census.workers.ok]).toEqual([true, true]);
  for (const each of controls) each.close();
});

test('messages are moved out of a Redis priority list that no Celery worker reads, however large they are', async () => {
  const port = Number(new URL(redis.url()).port);
  const bounds = { commandTimeoutMs: 60_000, maxReplyBytes: 2 * limits.fetchedBytes };
  const client = await connectRedis({ address: at(port), name: 't', ...bounds });
  const ids = Array.from({ length: 7 }, (_, index) => `m${index}`);
  for (const id of ids) {
    const message = `{"body": "${'x'.repeat(3 * mib)}", "headers": {"id": "${id}"}, "properties": {"priority": 3}}`;
    await redis.client().lpush('moved\x06\x163', message);
  }
  const lists = new QueueLists({ client, prefix: '', priorityLists: { steps: [0, 3], separator: ':' } });
  expect(await readdress(client, lists, 'moved')).toBe(ids.length);
  const texts = await redis.client().lrange('moved:3', 0, -1);
  expect(texts.map(messageId).reverse()).toEqual(ids);
  await redis.client().del('moved:3');
});

test('a subscriber is disconnected by an oversized message, and then receives smaller messages again', async () => {
  const port = Number(new URL(redis.url()).port);
  const listener = openRedis({ address: at(port), name: 't', maxReplyBytes: 4 * mib });
  const heard: number[] = [];
  let times = 0;
  listener.on('pmessage', (_pattern, _channel, text: string) => heard.push(text.length));
  const subscribed = (): Promise<void> =>
    new Promise((resolve) => {
      listener.once('ready', () => void listener.psubscribe('c*').then(() => resolve()));
    });
  listener.on('ready', () => (times += 1));
  await subscribed();
  const speaker = redis.client();
  for (let i = 0; i < 5; i += 1) await speaker.publish('c', 'x'.repeat(3 * mib));
  await expect.poll(() => heard).toHaveLength(5);
  const again = subscribed();
  await speaker.publish('c', 'x'.repeat(9 * mib));
  await again;
  await speaker.publish('c', 'short');
  await expect.poll(() => heard.at(-1)).toBe(5);
  expect([times, heard.length]).toEqual([2, 6]);
  listener.disconnect();
});
