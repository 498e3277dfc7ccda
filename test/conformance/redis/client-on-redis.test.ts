import { chain, Client } from 'arpeggio/client';
import type { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { sendersOfMessage } from '#operator/canvas-intake/read-canvas.ts';
import { runWithOrigin, type TaskContext } from '#worker/tasks/context.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
let admin: Redis;
let app: Client;

beforeEach(async () => {
  admin = redis.client();
  await admin.flushall();
  await admin.hset('arp:traffic', 'workflows', encodeTrafficRules({ takesCanvases: true }));
  app = new Client({ broker: redis.url(), results: redis.url() });
  await app.connect();
  await admin.config('RESETSTAT');
});
afterEach(() => app.close());

const numbers = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
const canvasOf = (value: unknown) => chain(app.task('a').s(value), app.task('b').s());
const keyOf = (id: unknown): string => `celery-task-meta-${String(id)}`;
const success = (value: unknown): string => `{"status": "SUCCESS", "result": ${JSON.stringify(value)}}`;

async function callsOf(command: string): Promise<number> {
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(await admin.info('commandstats'))?.[1] ?? 0);
}

async function idsIn(list: string): Promise<string[]> {
  const texts = (await admin.lrange(list, 0, -1)).toReversed();
  return texts.map((text) => (JSON.parse(text) as { headers: { id: string } }).headers.id);
}

test.each([
  { what: 'small canvases', count: 1_200, value: 1, calls: 3 },
  { what: 'large canvases', count: 4, value: 'x'.repeat(300_000), calls: 2 },
])(
  'the TypeScript client batches $what that are sent at the same time into Redis calls of a bounded size, in order',
  async ({ count, value, calls }) => {
    const results = await Promise.all(numbers(count).map(() => canvasOf(value).delay()));
    expect(await idsIn('workflows')).toEqual(results.map(({ id }) => id));
    expect((await callsOf('eval')) + (await callsOf('evalsha'))).toBe(calls);
  },
);

test('the TypeScript client refuses to send a canvas as soon as its queue stops accepting canvases, and sends again once the queue accepts them', async () => {
  await canvasOf(1).delay();
  await admin.hset('arp:traffic', 'workflows', encodeTrafficRules({ maxInFlight: 1, weight: 2 }));
  await expect(canvasOf(2).delay()).rejects.toThrow('no TaskQueue accepts canvases');
  await admin.del('arp:traffic');
  await expect(canvasOf(3).delay()).rejects.toThrow('no TaskQueue accepts canvases');
  await admin.hset('arp:traffic', 'workflows', encodeTrafficRules({ takesCanvases: true, isPaused: true }));
  await canvasOf(4).delay();
  expect(await admin.llen('workflows')).toBe(2);
});

test('after `kubectl arpeggio leave`, sending a canvas fails with an error that explains how to undo the command, while single tasks are still sent', async () => {
  await admin.hset('arp:traffic:direct:workflows', 'leaving', 1);
  await expect(canvasOf(1).delay()).rejects.toThrow('kubectl arpeggio leave --undo opens it again');
  await app.task('a', { queue: 'free' }).delay();
  expect([await admin.llen('workflows'), await admin.llen('free')]).toEqual([0, 1]);
});

test('a task or canvas that the TypeScript client cannot send does not affect others that are sent at the same time', async () => {
  await admin.del('arp:traffic');
  await admin.set('taken', 'by a text');
  const tasks = ['taken', 'free', 'workflows'].map((queue) => app.task('a', { queue }).delay());
  const ends = await Promise.allSettled([canvasOf(1).delay(), ...tasks]);
  expect(ends.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled', 'fulfilled']);
  expect([await admin.llen('free'), await admin.llen('workflows')]).toEqual([1, 1]);
});

test('the TypeScript client reads results that are already stored in one Redis call, without subscribing', async () => {
  await admin.mset(numbers(40).flatMap((at) => [keyOf(at), success(at)]));
  expect(await Promise.all(numbers(40).map((at) => app.result(String(at)).get()))).toEqual(numbers(40));
  expect([await callsOf('mget'), await callsOf('subscribe')]).toEqual([1, 0]);
});

test('simultaneous waits for results share one Redis subscription, which ends when the waits end', async () => {
  const channels = () => admin.pubsub('CHANNELS');
  const waits = [...numbers(40), 0].map((at) => app.result(String(at)).get());
  await expect.poll(channels).toHaveLength(40);
  expect(await callsOf('subscribe')).toBeLessThan(3);
  for (const at of numbers(40)) await admin.multi().set(keyOf(at), success(at)).publish(keyOf(at), '').exec();
  expect(await Promise.all(waits)).toEqual([...numbers(40), 0]);
  await expect.poll(channels).toEqual([]);
});

test('the TypeScript client finishes reading a result before a later `forget`, and loses no pending calls on `close`', async () => {
  await admin.mset(keyOf('a'), success(1), keyOf('b'), success(2));
  const a = app.result('a');
  const b = app.result('b');
  expect(await Promise.all([a.state, a.forget(), a.state])).toEqual(['SUCCESS', undefined, 'PENDING']);
  expect(await Promise.all([b.state, app.close()])).toEqual(['SUCCESS', undefined]);
  app = new Client({ broker: redis.url(), results: redis.url() });
  const [{ id }] = await Promise.all([canvasOf(1).delay(), app.close()]);
  expect(await idsIn('workflows')).toEqual([id]);
});

test('a canvas sent from inside a task records that task as its sender, even when batched with canvases from other tasks', async () => {
  const contextOf = (request: object) => ({ request, batchRequests: [request] }) as unknown as TaskContext;
  const sendIn = (id: string) =>
    runWithOrigin({ context: () => contextOf({ id }), takeError: () => undefined }, async () => {
      await Promise.resolve();
      return canvasOf(1).delay();
    });
  const results = await Promise.all([sendIn('one'), sendIn('two'), canvasOf(1).delay()]);
  const texts = await admin.lrange('workflows', 0, -1);
  const senders = results.map(({ id }) => sendersOfMessage(texts.find((text) => text.includes(id))!));
  expect(senders).toEqual([['one'], ['two'], []]);
});
