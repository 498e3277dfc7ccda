// Workers on a RabbitMQ that enforces its limits: an alarm that blocks publishers, and a short `consumer_timeout`.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { publishOrDefer } from '#io/brokers/rabbitmq/worker-publisher.ts';
import { republishPending } from '#io/brokers/rabbitmq/republish.ts';
import { runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { amqpMessage } from '../../support/rabbitmq/amqp-messages.ts';
import { gatedWorkers, gatesApp, type WorkerKind } from '../../support/rabbitmq/gated-workers.ts';
import { startRabbit, type RunningRabbit } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const within = { timeout: 60_000 };
const redis = redisFixture(() => ({ forOldCelery: true }));
let rabbit: RunningRabbit;

beforeAll(async () => {
  rabbit = await startRabbit();
  // By default, RabbitMQ looks for overdue acknowledgements once a minute.
  await rabbit.ctl('eval', 'application:set_env(rabbit, channel_tick_interval, 500).');
});
afterAll(() => rabbit.stop());

function address(): AmqpAddress {
  return { tls: false, host: '127.0.0.1', port: rabbit.port, vhost: '/', username: 'guest', password: 'guest' };
}

function republishPorts(connection: TestConnection) {
  const transport = openAmqp({ address: address(), name: 'test', confirmWithinMs: 3_000 });
  onTestFinished(() => transport.close());
  const { client, prefix } = brokerOf(connection);
  return { transport, client, prefix, keys: new BrokerKeys(prefix) };
}

function lab() {
  const { port } = rabbit;
  const workers = gatedWorkers(address());
  const connection = withBroker(redis.connection(), `amqp://guest:guest@127.0.0.1:${port}//`);
  const resultOf = (name: string) => redis.resultKeys().get(`celery-task-meta-${workers.idOf(name)}`);
  return { ...workers, connection, resultOf };
}

/** Returns a function that ends the alarm. */
async function raiseAlarm(): Promise<() => Promise<void>> {
  let ended: Promise<unknown> | undefined;
  const end = async (): Promise<void> => {
    await (ended ??= rabbit.ctl('set_vm_memory_high_watermark', '0.9'));
  };
  await rabbit.ctl('set_vm_memory_high_watermark', 'absolute', '1MB');
  onTestFinished(end);
  return end;
}

const kinds: readonly (readonly [WorkerKind, CeleryRelease | undefined])[] = [
  ['prefork', '5.7.0'],
  ['TypeScript', undefined],
  ...inFullRun(
    ['threads', '5.7.0'],
    ['solo', '5.7.0'],
    ['gevent', '5.7.0'],
    ['eventlet', '5.7.0'],
    ['asyncio', '5.7.0'],
    ['prefork', '5.2.7'],
    ['threads', '5.4.0'],
  ),
];

test.each(kinds)(
  'a busy worker and a newly started worker (%s %s) empty their queue during a RabbitMQ resource alarm',
  async (kind, release) => {
    const { start, send, open, begun, connection, resultOf } = lab();
    const busy = await start(kind, { connection, release });
    await send('first');
    await expect.poll(begun, within).toEqual(['first']);
    await send('second');
    await send('third', kind === 'TypeScript' ? {} : { task: 'announce' });
    const endAlarm = await raiseAlarm();
    const added = await start(kind, { connection, release });
    await expect.poll(begun, within).toEqual(['first', 'second']);
    open('first', 'third');
    await expect.poll(() => resultOf('third'), within).toContain('SUCCESS');
    open('second');
    added.child.kill('SIGTERM');
    await expect.poll(() => added.child.exitCode, within).not.toBeNull();
    expect(added.child.exitCode, added.output()).toBe(0);
    expect(begun()).toEqual(['first', 'second', 'third']);

    await endAlarm();
    const ping = `print(*app.control.inspect(timeout=60, pattern='*${busy.podUid}', limit=1).ping() or ['nobody'])`;
    if (kind !== 'TypeScript') expect(await runPython({ app: gatesApp, connection }, ping)).toContain(busy.podUid);
  },
);

test.each([['prefork', '{}'], ...inFullRun(['gevent', '{}'], ['solo', '{"retry": false}'])] as const)(
  'tasks (%s pool) that publish a task with the options %s finish during a RabbitMQ resource alarm, and each message arrives once',
  async (kind, options) => {
    const { start, send, open, begun, connection, resultOf } = lab();
    const operator = republishPorts(connection);
    const countDeferred = () => operator.client.llen(operator.keys.toRepublish);
    // Without heartbeats, the worker learns of the alarm only after it has written a message.
    await start(kind, { connection, args: ['--without-heartbeat'] });
    open('a-before', 'a-after', 'b-before', 'b', 'b-after', 'last');
    await send('a', { task: 'relay', kwargsText: options as JsonText });
    await send('b', { task: 'relay' });
    await expect.poll(begun, within).toEqual(['a']);
    const endAlarm = await raiseAlarm();
    open('a');
    await expect.poll(() => resultOf('b'), within).toContain('SUCCESS');
    await expect(republishPending(operator)).rejects.toThrow(/is blocking publishers/);
    expect(await countDeferred()).toBe(3);

    await endAlarm();
    await expect.poll(countDeferred, within).toBe(2);
    await expect.poll(() => republishPending(operator).catch(() => 0), within).toBe(2);
    await send('last');
    await expect.poll(() => resultOf('last'), within).toContain('SUCCESS');
    expect(begun().toSorted()).toEqual(['a', 'a-after', 'a-before', 'b', 'b-after', 'b-before', 'last']);
  },
);

test('a TypeScript worker postpones publishing during a RabbitMQ resource alarm, and each message arrives once', async () => {
  const { queue, connection } = lab();
  const worker = republishPorts(connection);
  const operator = republishPorts(connection);
  const publish = publishOrDefer(worker);
  await worker.transport.prepare({ queue });
  await publish([amqpMessage(queue, 'before')]);
  const endAlarm = await raiseAlarm();
  expect(await publish([amqpMessage(queue, 'written')])).toEqual(['Taken']);
  expect(await publish([amqpMessage(queue, 'unwritten')])).toEqual(['Taken']);
  await expect(republishPending(operator)).rejects.toThrow(/is blocking publishers/);
  expect(await operator.client.llen(operator.keys.toRepublish)).toBe(2);

  await endAlarm();
  await expect.poll(() => operator.client.llen(operator.keys.toRepublish), within).toBe(1);
  await expect.poll(() => republishPending(operator).catch(() => 0), within).toBe(1);
  expect(await operator.transport.waiting([queue])).toEqual(new Map([[queue, 3]]));
});

test.each(kinds)(
  "a worker (%s %s) keeps running, and runs a task only once, when that task takes longer than RabbitMQ's consumer_timeout",
  async (kind, release) => {
    const { queue, start, send, open, begun, connection, resultOf } = lab();
    const policy = { pattern: `^${queue}$`, definition: { 'consumer-timeout': 3_000 } };
    await rabbit.manage('PUT', `/policies/%2F/${queue}`, policy);
    const worker = await start(kind, { connection, release, concurrency: kind === 'solo' ? 1 : 2 });
    await send('long');
    await expect.poll(begun, within).toEqual(['long']);
    // Long enough for RabbitMQ to close the channel twice.
    await sleep(8_000);
    open('short', 'last');
    await send('short');
    if (kind !== 'solo') await expect.poll(begun, within).toEqual(['long', 'short']);
    open('long');
    await expect.poll(() => resultOf('long'), within).toContain('SUCCESS');
    await send('last');
    await expect.poll(() => resultOf('last'), within).toContain('SUCCESS');
    expect([begun(), worker.child.exitCode]).toEqual([['long', 'short', 'last'], null]);
    if (kind !== 'TypeScript') expect(worker.output()).toContain("outlasted RabbitMQ's consumer_timeout");
  },
);
