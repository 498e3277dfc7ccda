import { once } from 'node:events';
import { describe, expect, onTestFailed, onTestFinished, test } from 'vitest';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { gatedWorkers, gatesApp, type WorkerKind } from '../../support/rabbitmq/gated-workers.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 90_000 };
/** In whole seconds, because Celery 5.2 reads milliseconds as microseconds. */
const inMs = (ms: number): string => new Date(Math.ceil((Date.now() + ms) / 1_000) * 1_000).toISOString();

/** A quorum queue that drops a message when it is requeued for the second time. */
async function lab(kind: WorkerKind, release?: '5.2.7', limits: Record<string, string | number> = {}) {
  const gated = gatedWorkers(rabbit.address);
  const { queue } = gated;
  const connection = { ...withBroker(redis.connection(), rabbit.url), resultKeyPrefix: '' };
  const prefix = inFlightKeyPrefix('', rabbit.address);
  const client = redis.client({ db: Number(new URL(connection.results).pathname.slice(1)) });
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  onTestFinished(() => transport.close());
  await transport.prepare({ queue, type: 'quorum', arguments: { 'x-delivery-limit': 1, ...limits } });
  const start = async () => {
    const worker = await gated.start(kind, { connection, release });
    onTestFailed(() => console.error(worker.output()));
    return worker;
  };
  const held = () => client.zcard(`${prefix}arp:eta:held:${queue}`);
  const waiting = async () => (await transport.waiting([queue])).get(queue);
  const republished = () => client.zcard(`${prefix}arp:eta:republished:${queue}`);
  return {
    ...gated,
    client,
    transport,
    start,
    held,
    republished,
    waiting,
    broker: new RedisBroker({ client, prefix }),
  };
}

describe.each<{ kind: WorkerKind; release?: '5.2.7' }>([
  { kind: 'TypeScript' },
  { kind: 'prefork' },
  ...inFullRun({ kind: 'gevent' as const }, { kind: 'threads' as const, release: '5.2.7' as const }),
])('without `etaWaitsIn: Redis`, a countdown on RabbitMQ ($kind worker)', ({ kind, release }) => {
  test('runs once after Redis has lost its data, and waits while its queue is paused', async () => {
    const { queue, client, broker, start, send, open, begun, held, waiting } = await lab(kind, release);
    await start();
    open('first', 'second', 'plain', 'paused');
    const eta = inMs(6_000);
    for (const name of ['first', 'second']) await send(name, { eta });
    await send('plain');
    await expect.poll(held, within).toBe(2);
    await client.flushall();
    await expect.poll(() => begun().toSorted(), within).toEqual(['first', 'plain', 'second']);
    expect(Date.now()).toBeGreaterThanOrEqual(Date.parse(eta));

    await send('paused', { eta: inMs(6_000) });
    await expect.poll(held, within).toBe(1);
    await broker.setRules(new Map([[queue, { isPaused: true }]]));
    await expect.poll(waiting, within).toBe(1);
    expect(begun()).toHaveLength(3);
    await broker.setRules(new Map([[queue, { isPaused: false }]]));
    await expect.poll(() => begun().slice(3), within).toEqual(['paused']);
  });

  test('obeys the rateLimit of its queue when it is due', async () => {
    const { queue, broker, start, send, open, begun, held, waiting } = await lab(kind, release);
    await broker.setRules(new Map([[queue, { everyMs: 3_600_000 }]]));
    open('a', 'b', 'c');
    await start();
    const eta = inMs(4_000);
    for (const name of ['a', 'b', 'c']) await send(name, { eta });
    await expect.poll(held, within).toBe(3);
    await expect.poll(async () => [begun().length, await waiting()], within).toEqual([1, 2]);
  });

  test('outlasts more stopped and killed workers than its delivery-limit allows', async () => {
    const { queue, client, transport, start, send, open, begun, held, republished, waiting } = await lab(kind, release);
    await send('tomorrow', { eta: inMs(86_400_000) });
    for (const [at, signal] of (['SIGKILL', 'SIGKILL', 'SIGTERM'] as const).entries()) {
      await client.flushall();
      const { child } = await start();
      await expect.poll(held, within).toBe(1);
      // The second task is behind the countdown, if that has been republished.
      for (const name of [`a${at}`, `b${at}`]) {
        open(name);
        await send(name);
        await expect.poll(begun, within).toContain(name);
      }
      await expect.poll(republished, within).toBe(0);
      child.kill(signal);
      await once(child, 'exit');
      await expect.poll(waiting, within).toBeGreaterThanOrEqual(1);
    }
    expect(await republished()).toBe(1);
    const { deliveries } = await transport.tap(queue).take(1);
    expect(deliveries).toMatchObject([{ text: expect.stringContaining('tomorrow') as string, returns: 0 }]);
    expect(begun()).not.toContain('tomorrow');
  });
});

test("the operator's search for lost steps finds a retry that a worker holds, and so does not resend it", async () => {
  const { queue, idOf, client, broker, start, send, held, waiting } = await lab('TypeScript');
  await start();
  await send('step', { task: 'later' });
  await expect.poll(held, within).toBe(1);
  const ids = new Set([idOf('step'), idOf('never sent')]);
  expect(await waiting()).toBe(0);
  expect(await broker.find(queue, ids)).toEqual(new Set([idOf('step')]));
  // No in-flight record has the retry, so the search depends on its note.
  await client.del(await client.keys('*arp:eta:held*'));
  expect(await broker.find(queue, ids)).toEqual(new Set());
});

test('a stopping Celery worker republishes several batches, and leaves those that RabbitMQ refuses to be requeued', async () => {
  const { queue, transport, start, send, held, republished, waiting } = await lab('prefork', undefined, {
    'x-max-length': 70,
    'x-overflow': 'reject-publish',
  });
  const { child } = await start();
  const eta = inMs(86_400_000);
  for (const total of [60, 120]) {
    await Promise.all(Array.from({ length: 60 }, (_, at) => send(`call${total - at}`, { eta })));
    await expect.poll(async () => [await held(), await republished()], within).toEqual([total, 0]);
  }
  child.kill('SIGTERM');
  await once(child, 'exit');
  await expect.poll(waiting, within).toBe(120);
  const tap = transport.tap(queue);
  const returns: (number | undefined)[] = [];
  while (returns.length < 120) returns.push(...(await tap.take(120)).deliveries.map((each) => each.returns));
  expect(returns.filter((count) => count === 0).length).toBeGreaterThanOrEqual(70);
  expect(returns).toContain(1);
});

test('a Celery worker that holds a countdown takes only as many due ones as its prefetch count allows', async () => {
  const { start, send, begun, held, waiting } = await lab('prefork');
  await send('tomorrow', { eta: inMs(86_400_000) });
  for (let at = 0; at < 20; at += 1) await send(`due${at}`, { eta: inMs(-5_000) });
  const worker = await start();
  await expect.poll(held, within).toBe(1);
  await expect.poll(begun, within).toEqual(['due0']);
  expect(await waiting()).toBe(19);
  expect(worker.output().match(/due\d+\] received/g)).toHaveLength(1);
});

test('a Celery worker republishes a countdown before consumer_timeout, and runs it once', async () => {
  const { queue, send, open, begun, folder } = await lab('prefork');
  const connection = withBroker(redis.connection(), rabbit.url);
  const env = { ARPEGGIO_TEST_GATES: folder };
  const pod = await startLaunched({
    app: gatesApp,
    connection,
    podUid: 'renews',
    queues: [queue],
    env,
    settings: { holdSeconds: 1 },
  });
  onTestFinished(() => pod.stop(0));
  open('later', 'next');
  await send('later', { eta: inMs(6_000) });
  await expect.poll(begun, within).toEqual(['later']);
  await send('next');
  await expect.poll(begun, within).toEqual(['later', 'next']);
  expect(pod.output().match(/later\] received/g)?.length).toBeGreaterThan(2);
});
