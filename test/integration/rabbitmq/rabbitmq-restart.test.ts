import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { republishPending } from '#io/brokers/rabbitmq/republish.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { startRabbit, type RunningRabbit } from '../../support/rabbitmq/rabbitmq.ts';
import { amqpAddressOf, brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture();
let rabbit: RunningRabbit;
let pod: BoundProcess | undefined;

beforeAll(async () => {
  rabbit = await startRabbit();
});
afterEach(() => pod?.stop(0));
afterAll(() => rabbit.stop());

const begun = (): Promise<readonly string[]> => redis.client().lrange('begun', 0, -1);

/** Starts a pod, and sends what these lines of Python send. */
async function startPod(...sending: readonly string[]): Promise<(...lines: readonly string[]) => Promise<unknown>> {
  const amqpUrl = `amqp://guest:guest@127.0.0.1:${rabbit.port}//`;
  const connection = redis.connection();
  // A message that RabbitMQ has confirmed is on its disk.
  const confirmed = `app.conf.update(broker_write_url='${amqpUrl}', broker_transport_options={'confirm_publish': True})`;
  const send = (...lines: readonly string[]): Promise<unknown> =>
    runPython({ app, connection }, ['from pods import wait', confirmed, ...lines].join('\n'));
  await redis.client().flushall();
  // No operator runs here that would send what the worker leaves in Redis.
  const settings = { doneSeconds: 1, leaveSeconds: 600 };
  pod = await startLaunched({ app, connection: withBroker(connection, amqpUrl), podUid: 'pod-a', settings });
  await send(...sending);
  return send;
}

test('a task that ended just before RabbitMQ was killed does not run again', async () => {
  const send = await startPod('wait.delay("one")', 'wait.delay("two")');
  await redis.client().set('open:one', '1');
  await expect.poll(begun, { interval: 5 }).toEqual(['one', 'two']);
  // It has not written yet that the first message was acknowledged, so it sends it again.
  await rabbit.kill();
  await rabbit.restart();
  await redis.client().set('open', '1');
  await send('wait.delay("three")');
  await expect.poll(begun, { timeout: 60_000 }).toContain('three');
  expect(await begun()).toEqual(['one', 'two', 'three']);
});

test('the next task of a chain is sent again if RabbitMQ is killed before it has accepted the message', async () => {
  await startPod('(wait.si("one") | wait.si("two")).delay()');
  await expect.poll(begun).toEqual(['one']);
  // A server without memory no longer reads what it is sent.
  await rabbit.ctl('set_vm_memory_high_watermark', 'absolute', '1MB');
  await expect.poll(() => rabbit.ctl('eval', 'rabbit_alarm:get_alarms().')).toContain('memory');
  await redis.client().set('open', '1');
  await expect.poll(() => rabbit.ctl('list_connections', 'state')).toContain('blocked');
  // During an alarm the worker leaves the message in Redis, for the operator.
  const connection = withBroker(redis.connection(), `amqp://guest:guest@127.0.0.1:${rabbit.port}//`);
  const { client, prefix } = brokerOf(connection);
  const keys = new BrokerKeys(prefix);
  await expect.poll(() => client.llen(keys.toRepublish)).toBe(1);
  await rabbit.kill();
  await rabbit.restart();
  const transport = openAmqp({ address: amqpAddressOf(connection)!, name: 'test' });
  onTestFinished(() => transport.close());
  expect(await republishPending({ transport, client, keys })).toBe(1);
  await expect.poll(begun, { timeout: 60_000 }).toEqual(['one', 'two']);
});

test('a client can send its first canvas during a RabbitMQ memory alarm, as with plain Celery', async () => {
  await rabbit.ctl('set_vm_memory_high_watermark', 'absolute', '1MB');
  await expect.poll(() => rabbit.ctl('eval', 'rabbit_alarm:get_alarms().')).toContain('memory');
  const source = `
import os, signal, sys
sys.path.insert(0, ${JSON.stringify(join(REPOSITORY, 'python'))})
import arpeggio_celery
from pods import app, wait
app.conf.broker_write_url = 'amqp://guest:guest@127.0.0.1:${rabbit.port}//'
with app.connection_for_write() as connection:
    connection.default_channel.queue_declare('workflows', durable=True, auto_delete=False)
arpeggio_celery.install(app, fallback=False)
signal.alarm(30)
print(arpeggio_celery.workflow_name((wait.si('one') | wait.si('two')).delay()), flush=True)
os._exit(0)  # Closing a blocked connection waits for RabbitMQ.`;
  expect(await runPython({ app, connection: redis.connection() }, source)).toMatch(/^canvas-/);
});
