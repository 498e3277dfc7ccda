import { randomUUID } from 'node:crypto';
import { describe, expect, onTestFinished, test } from 'vitest';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { withBroker } from '../../support/connection.ts';
import { launchCelery, startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture, type RabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

/** The app declares its queues without a type, and RabbitMQ has them with one. */

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture(() => ({ forOldCelery: true }));
const patiently = { timeout: 60_000, interval: 50 };

const make = (rabbit: RabbitFixture, queue: string, args: object) =>
  rabbit.manage('PUT', `/queues/VHOST/${queue}`, { durable: true, arguments: args });

/** Returns the key of the result. */
async function send(rabbit: RabbitFixture, queue: string, inMs?: number): Promise<string> {
  const id = randomUUID();
  const eta = inMs === undefined ? {} : { eta: new Date(Date.now() + inMs).toISOString() };
  const properties = { content_type: 'application/json', headers: { id, task: 'add', ...eta } };
  const message = { routing_key: queue, properties, payload: '[[1, 2], {}, {}]', payload_encoding: 'string' };
  await rabbit.manage('POST', '/exchanges/VHOST/amq.default/publish', message);
  return `celery-task-meta-${id}`;
}

describe.for([
  ...inFullRun({ server: '3.10', release: '5.2.7', pool: 'prefork' }),
  { server: '4.2', release: '5.7.0', pool: 'threads' },
] as const)('with RabbitMQ $server, a pod of Celery $release', ({ server, release, pool }) => {
  const rabbit = rabbitFixture(server);
  const place = () => ({ app, release, pool, connection: withBroker(redis.connection(), rabbit.url) });

  test('runs tasks from classic and quorum queues, even while it holds earlier messages unacknowledged until their eta', async () => {
    const client = redis.client();
    await make(rabbit, 'classic', {});
    await make(rabbit, 'quorum', { 'x-queue-type': 'quorum' });
    if (server !== '3.10') await rabbit.manage('PUT', '/vhosts/VHOST', { default_queue_type: 'quorum' });
    const queues = ['classic', 'quorum', 'default'];
    const prefix = inFlightKeyPrefix(redis.connection().resultKeyPrefix, rabbit.address);
    const pod = await startLaunched({ ...place(), queues, podUid: randomUUID() });
    onTestFinished(() => pod.stop(0));
    await expect.poll(() => pod.output(), patiently).toContain(' ready.');
    const type = server === '3.10' ? 'classic' : 'quorum';
    expect(await rabbit.manage('GET', '/queues/VHOST/default')).toMatchObject({ type });
    const scheduled = await Promise.all(queues.map((queue) => send(rabbit, queue, 1_000)));
    await expect.poll(() => client.exists(scheduled), patiently).toBe(3);
    await client.sadd(`${prefix}arp:eta:off`, queues);
    for (const queue of [...queues, ...queues]) await send(rabbit, queue, 3_600_000);
    const behind = await Promise.all(queues.map((queue) => send(rabbit, queue)));
    await expect.poll(() => client.exists(behind), patiently).toBe(3);
    expect(pod.output()).not.toContain('Traceback');
  });

  test('exits with an error if its queue is a RabbitMQ stream, and after a restart waits until that stream is deleted', async () => {
    await make(rabbit, 'stream', { 'x-queue-type': 'stream', 'x-max-length-bytes': 1_000_000 });
    const options = { ...place(), queues: ['stream'], podUid: randomUUID(), args: ['--without-mingle'] };
    const first = await launchCelery(options);
    onTestFinished(() => first.stop(0));
    await expect.poll(() => first.child.exitCode, patiently).toBe(78);
    await expect.poll(() => first.output()).toContain('QueueIsStream: the queue stream is a stream');
    const second = await launchCelery(options);
    onTestFinished(() => second.stop(0));
    await expect.poll(() => second.output(), patiently).toContain('the pod is waiting, because the queue stream');
    expect(first.output() + second.output()).not.toContain(' ready.');
    await rabbit.manage('DELETE', '/queues/VHOST/stream');
    await expect.poll(() => second.output(), patiently).toContain(' ready.');
    const result = await send(rabbit, 'stream');
    await expect.poll(() => redis.client().exists(result), patiently).toBe(1);
  });
});
