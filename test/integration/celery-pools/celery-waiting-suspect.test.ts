import { expect, onTestFinished, test, vi } from 'vitest';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { runPython } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture();
const rabbit = rabbitFixture();
const until = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 60_000, interval: 20 });

// Celery 5.7 keeps its timers when the connection breaks, and older releases drop them.
test.each([
  ['Redis', '5.7.0', 'prefork'],
  ['Redis', '5.4.0', 'threads'],
  ['RabbitMQ', '5.7.0', 'prefork'],
] as const)(
  'a suspect that waits to run alone when the connection breaks runs once: %s, Celery %s, %s',
  async (broker, release, pool) => {
    const [client, redisUrl, isRedis] = [server.client(), server.url(), broker === 'Redis'];
    await client.flushall();
    const prefix = isRedis ? '' : `arp:amqp:${rabbit.address.vhost}:`;
    const book = new BrokerKeys(prefix).unackedSet('here:ml:cpu:pod-a.1');
    const pod = await startLaunched({
      app,
      redisUrl,
      release,
      pool,
      podUid: 'pod-a',
      cluster: 'here',
      concurrency: 2,
      ...(isRedis ? {} : { amqpUrl: rabbit.url }),
    });
    onTestFinished(() => pod.stop(0));
    const connect = `app.conf.broker_write_url = '${isRedis ? redisUrl : rabbit.url}'`;
    const send = (...calls: readonly string[]) =>
      runPython({ app, redisUrl }, [connect, ...calls.map((call) => `app.send_task('wait', ${call})`)].join('\n'));

    await client.hset(`${prefix}arp:deaths`, 'dead.1', 1);
    const suspect = "['suspect'], headers={'arpeggio_suspect': [0, 'dead.1', 1]}";
    await send("['other']", isRedis ? `${suspect}, queue='aside'` : suspect);
    // Redis gives a busy worker no suspect that it recognises. This one stands for those that the worker has already.
    const aside = await client.rpop('aside');
    if (aside !== null) await client.lpush('celery', aside.replace('"arpeggio_suspect":', '"arpeggio_suspect" :'));
    // The books give a task that waits a time in the far future.
    await until(async () => expect(await client.zcount(book.unackedIndex, Date.now() / 1_000 + 1e8, '+inf')).toBe(1));
    await until(async () => expect(await client.lrange('begun', 0, -1)).toEqual(['other']));
    if (isRedis) await client.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
    else await rabbit.closeConnections();
    await until(() => expect(pod.output()).toMatch(/(broker lost|ConnectionError)[^]*Connected to/));

    await client.set('open', '1');
    await until(async () => expect(await client.lrange('begun', 0, -1), pod.output()).toContain('suspect'));
    await send("['last'], task_id='last'");
    await until(async () => expect(await client.exists('celery-task-meta-last')).toBe(1));
    await until(async () => expect(await client.hlen(book.unacked)).toBe(0));
    expect(await client.lrange('begun', 0, -1)).toEqual(['other', 'suspect', 'last']);
  },
  180_000,
);
