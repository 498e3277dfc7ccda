import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { operatorBrokerOnRabbit } from '#io/brokers/rabbitmq/rabbit-operator-broker.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { gatedWorkers, gatesApp } from '../../support/rabbitmq/gated-workers.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 60_000 };

function lab() {
  const gated = gatedWorkers(rabbit.address);
  const { queue, idOf } = gated;
  const connection = withBroker(redis.connection(), rabbit.url);
  const source = `
import time
from celery import chord
app.conf.broker_write_url = '${rabbit.url}'
call = lambda name, **more: app.signature('gate', [name], immutable=True, queue='${queue}', task_id='${queue}-' + name, **more)
chord([call(name, expires=6) for name in 'abc'])(call('body'))
print(time.time() + 6)`;
  /** Resolves to the time at which the members expire. */
  const sendChord = async () => Number(await runPython({ app: gatesApp, connection }, source)) * 1_000;
  const statusOf = async (name: string) =>
    /"status": ?"(\w+)"/.exec((await redis.resultKeys().get(`celery-task-meta-${idOf(name)}`)) ?? '')?.[1];
  return { ...gated, connection, sendChord, statuses: () => Promise.all(['a', 'b', 'c', 'body'].map(statusOf)) };
}

test.each(['TypeScript', 'prefork'] as const)(
  'a chord of a Celery client fails, and does not hang, if its members expire behind the one that a %s worker runs',
  async (kind) => {
    const { connection, start, sendChord, statuses, open, begun } = lab();
    const worker = await start(kind, { connection });
    onTestFailed(() => console.error(worker.output()));
    await expect.poll(Date.now, within).toBeGreaterThan(await sendChord());
    open('a');
    await expect.poll(statuses, within).toEqual(['SUCCESS', 'REVOKED', 'REVOKED', 'FAILURE']);
    expect(begun()).toEqual(['a']);
  },
);

test.for([{ hoardSeconds: 1 }, { hoardSeconds: 7 }])(
  'with `prefetch`, a chord fails if its members expire behind another task, in a worker that gives them back after $hoardSeconds s',
  async ({ hoardSeconds }) => {
    const { connection, start, send, sendChord, statuses, open, begun } = lab();
    const worker = await start('prefork', { connection, settings: { prefetch: 5, hoardSeconds } });
    onTestFailed(() => console.error(worker.output()));
    await send('busy');
    await expect.poll(begun, within).toEqual(['busy']);
    const expiresAtMs = await sendChord();
    await send('later');
    await expect.poll(Date.now, within).toBeGreaterThan(expiresAtMs + 3_000);
    open('busy', 'later');
    await expect.poll(statuses, { timeout: 15_000 }).toEqual(['REVOKED', 'REVOKED', 'REVOKED', 'FAILURE']);
  },
);

test('a chord of a Celery client fails, and does not hang, if its members expire while its pool starts from zero', async () => {
  const { queue, connection, start, sendChord, statuses } = lab();
  const place = { client: redis.client(), db: 0, prefix: '' };
  const redisBroker = operatorBrokerOnRedis({ ...place, openSubscriber: () => redis.client() });
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  const broker = operatorBrokerOnRabbit({ ...place, redisBroker, transport });
  onTestFinished(() => broker.close());
  await broker.prepare({ queue });
  const expiresAtMs = await sendChord();
  await broker.schedule.sampleEtas(queue);
  await expect.poll(Date.now, within).toBeGreaterThan(expiresAtMs);
  await start('TypeScript', { connection });
  await expect.poll(statuses, within).toEqual(['REVOKED', 'REVOKED', 'REVOKED', 'FAILURE']);
});
