import { test } from 'vitest';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { forRelease, startCeleryWorker, type CeleryRelease } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/attempts.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 240_000 };
/** On RabbitMQ a message must be missing for a minute, and the engine looks for it ever more seldom. */
const lostWithinMs = 360_000;
/** A RabbitMQ queue that is not empty may have any message. So no lost task shares its queue with one that is sent again. */
const doomedQueues = ['doomed', 'doomed-for-good'];
const purgedQueues = ['purged', 'purged-for-good'];

test.concurrent.for<{ release: CeleryRelease; broker: string; db: number }>([
  { release: '5.2.7', broker: 'Redis', db: 1 },
  { release: '5.7.0', broker: 'RabbitMQ', db: 2 },
])(
  'after `self.replace()`, a Workflow step runs again if the replacement task is lost from its queue, fails if it is lost after an early acknowledgement, and waits if it is only slow (Celery $release, $broker)',
  { timeout: 600_000 },
  async ({ release, broker, db }, { expect, onTestFinished }) => {
    const amqp = broker === 'RabbitMQ' ? rabbit.address : undefined;
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    onTestFinished(() => transport.close());
    for (const queue of amqp ? ['celery', 'stranger', 'unserved', 'late', ...doomedQueues, ...purgedQueues] : [])
      await transport.prepare({ queue });
    const servers = {
      app,
      connection: withBroker(forRelease(release, redis.connection(db)), amqp && rabbit.url),
      pool: 'threads',
    } as const;
    // With early acknowledgement, nobody can return the message of a dead worker.
    const options = { ...servers, release, concurrency: 3, settings: { acks: 'Early' } };
    const [pod, doomed, late, stranger] = await Promise.all([
      startLaunched({ ...options, podUid: 'pod-a' }),
      startLaunched({ ...options, podUid: 'pod-b', queues: doomedQueues }),
      startLaunched({ ...servers, release, podUid: 'pod-late', queues: ['late'] }),
      startCeleryWorker({ ...servers, queues: ['stranger'] }),
    ]);
    const workflows = await CeleryWorkflows.open(servers.connection, 'celery');
    onTestFinished(async () => {
      workflows.close();
      await Promise.all([pod.stop(0), doomed.stop(0), late.stop(0), stranger.stop(0)]);
    });
    await workflows.warmUp({ chain: [{ task: 'length', args: ['abc'] }] });
    const calls = (name: string): Promise<number> => workflows.redis.llen(`calls:${name}`);
    const start = (shape: string, name: string, more = {}) =>
      workflows.start({ chain: [{ task: 'replace', args: [shape, name], ...more }] });

    // These begin first, so they would be given up first.
    const slow = await Promise.all(['celery', 'stranger', 'unserved'].map((queue) => start('elsewhere', queue)));
    await start('tomorrow', 'tomorrow');
    await expect.poll(async () => (await calls('celery')) + (await calls('stranger')), within).toBe(2);
    const lost = await start('elsewhere', 'doomed');
    const failing = await start('elsewhere', 'doomed-for-good', { retry: { maxRetries: 0, onLost: 'Fail' } });
    await expect.poll(() => Promise.all(doomedQueues.map(calls)), within).toEqual([1, 1]);
    // Celery acknowledges a moment after a task has begun. Until then its message is not lost with the worker.
    await expect.poll(() => workflows.brokerKeys.keys('*unacked:*:pod-b.*'), within).toEqual([]);
    process.kill(-doomed.pid, 'SIGKILL');

    const again = await start('all elsewhere', 'purged', { queue: 'late' });
    const once = await start('all elsewhere', 'purged-for-good', {
      queue: 'late',
      retry: { maxRetries: 0, onLost: 'Fail' },
    });
    const purge = (queue: string): Promise<number> => (amqp ? transport.purge(queue) : workflows.brokerKeys.del(queue));
    for (const queue of purgedQueues) await expect.poll(() => purge(queue), within).toBe(1);

    for (const run of [lost, failing])
      expect((await run.endedWithin(lostWithinMs)).result).toMatch(/WorkerLost.*it is not run again/);
    expect((await once.endedWithin(lostWithinMs)).result).toMatch(/WorkerLost.*a task in the replacement disappeared/);
    await expect.poll(() => calls('replace:purged'), within).toBe(2);
    await workflows.redis.mset(['celery', 'stranger', 'unserved', 'purged'].flatMap((name) => [`open:${name}`, '']));
    const later = await startLaunched({ ...options, podUid: 'pod-c', queues: ['unserved', 'purged'] });
    onTestFinished(() => later.stop(0));
    for (const run of [again, ...slow]) expect((await run.endedWithin(within.timeout)).result).toBe('3');
    for (const name of ['celery', 'stranger', 'unserved', 'tomorrow', 'purged-for-good', ...doomedQueues])
      expect(await calls(`replace:${name}`)).toBe(1);
  },
);
