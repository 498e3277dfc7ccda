import { afterEach, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { gatedWorkers } from '../../support/rabbitmq/gated-workers.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { scheduleInRedis } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;
const app = new URL('../worker/client.py', import.meta.url).pathname;
const newGate = gateFixture();
const redis = redisFixture();
const rabbit = rabbitFixture();
const workers: WorkerProcess[] = [];

afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.stop('SIGKILL')));
});

test('the worker process runs tasks from RabbitMQ, and acknowledges the last one before it exits', async () => {
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  await transport.prepare({ queue: 'celery' });
  const worker = await startWorker({ connection: withBroker(redis.connection(), rabbit.url), tasks });
  workers.push(worker);
  const argsText = '[2, 3]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const draft = { id: 'r1', task: 'add', argsText, kwargsText, queue: 'celery', deliveryTag: 'r1' };
  await transport.publish([{ queue: 'celery', priority: 0, text: encodeTaskMessage(draft) }]);
  await expect.poll(() => redis.resultKeys().get('celery-task-meta-r1')).toContain('SUCCESS');
  expect(await worker.stop('SIGTERM'), worker.output()).toBe(0);
  expect(await transport.waiting(['celery'])).toEqual(new Map([['celery', 0]]));
  await transport.close();
});

test('on RabbitMQ with `etaWaitsIn: Redis`, a message with an eta waits in Redis, as one copy even if delivered twice, and stays there when the worker exits', async () => {
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  await transport.prepare({ queue: 'later' });
  await scheduleInRedis(withBroker(redis.connection(), rabbit.url), 'later');
  const client = redis.client();
  const base = `${inFlightKeyPrefix(redis.connection().resultKeyPrefix, rabbit.address)}arp:eta:`;
  const worker = await startWorker({
    connection: withBroker(redis.connection(), rabbit.url),
    tasks,
    queues: 'later',
  });
  workers.push(worker);
  const argsText = '[2, 3]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const messageOf = (id: string, inMs: number) => {
    const eta = new Date(Date.now() + inMs).toISOString();
    const text = encodeTaskMessage({ id, task: 'add', argsText, kwargsText, queue: 'later', deliveryTag: id, eta });
    return { queue: 'later', priority: 0, text };
  };
  const tomorrow = messageOf('tomorrow', 86_400_000);
  await transport.publish([tomorrow, tomorrow, messageOf('soon', 1_000)]);
  await expect.poll(() => redis.resultKeys().get('celery-task-meta-soon')).toContain('SUCCESS');
  expect(await worker.stop('SIGTERM'), worker.output()).toBe(0);
  expect([await client.hlen(`${base}entries:later`), (await transport.waiting(['later'])).get('later')]).toEqual([
    1, 0,
  ]);
  await transport.close();
});

test('remote control changes the queues of a worker, which finishes the tasks that it took from removed queues', async () => {
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  await transport.prepare({ queue: 'first' });
  const names = { ARPEGGIO_POOL: 'ours', ARPEGGIO_POD_NAME: 'p-0' };
  const env = { ...names };
  workers.push(
    await startWorker({
      connection: withBroker(redis.connection(), rabbit.url),
      tasks,
      queues: 'first',
      concurrency: 2,
      podUid: 'steered',
      env,
    }),
  );
  const told = (command: string): Promise<string> =>
    runPython(
      { app, connection: withBroker(redis.connection(), rabbit.url) },
      [
        ...[
          'one = {"timeout": 40, "limit": 1, "destination": ["ours@p-0"]}',
          `app.control.${command}, reply=True, **one)`,
        ],
        'print(" ".join(q["name"] for q in app.control.inspect(**one).active_queues()["ours@p-0"]))',
      ].join('\n'),
    );
  const send = async (queue: string, id: string, task: string, args: readonly unknown[]): Promise<void> => {
    const argsText = JSON.stringify(args) as JsonText;
    const kwargsText = '{}' as JsonText;
    const text = encodeTaskMessage({ id, task, argsText, kwargsText, queue, deliveryTag: id });
    expect(await transport.publish([{ queue, priority: 0, text }])).toEqual(['Taken']);
  };
  const meta = (id: string): Promise<string | null> => redis.resultKeys().get(`celery-task-meta-${id}`);
  const gate = newGate();
  await send('first', 'c1', 'waits', [gate.path]);
  await expect
    .poll(() => redis.client().hlen(`${inFlightKeyPrefix(redis.connection().resultKeyPrefix, rabbit.address)}unacked`))
    .toBe(1);
  expect(await told('cancel_consumer("first"')).toBe('');
  await send('first', 'c2', 'add', [1, 1]);
  expect(await told('add_consumer("second"')).toBe('second');
  await expect.poll(async () => (await transport.waiting(['second'])).has('second')).toBe(true);
  await send('second', 'c3', 'add', [1, 2]);
  await expect.poll(() => meta('c3')).toContain('SUCCESS');
  gate.open();
  await expect.poll(() => meta('c1')).toContain('SUCCESS');
  await expect
    .poll(() => transport.waiting(['first', 'second']))
    .toEqual(
      new Map([
        ['first', 1],
        ['second', 0],
      ]),
    );
  expect(await told('add_consumer("first"')).toBe('second first');
  await expect.poll(() => meta('c2')).toContain('SUCCESS');
  await transport.close();
});

test('two workers that are started on one machine, and so have the same name, both take tasks', async () => {
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  await transport.prepare({ queue: 'shared' });
  const argsText = '["/nowhere"]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const messages = ['s1', 's2'].map((id) => {
    const text = encodeTaskMessage({ id, task: 'waits', argsText, kwargsText, queue: 'shared', deliveryTag: id });
    return { queue: 'shared', priority: 0, text };
  });
  await transport.publish(messages);
  await transport.close();
  for (const podUid of ['one', 'two']) {
    const common = {
      connection: withBroker(redis.connection(), rabbit.url),
      tasks,
      queues: 'shared',
      concurrency: 1,
      podUid,
    };
    workers.push(await startWorker({ ...common }));
  }
  const held = `${inFlightKeyPrefix(redis.connection().resultKeyPrefix, rabbit.address)}unacked`;
  await expect.poll(() => redis.client().hlen(held)).toBe(2);
});

test.for(['prefork', 'TypeScript'] as const)(
  'a call that repeats the id and arguments of one that has just ended runs, although it reached a full %s worker',
  async (kind) => {
    const within = { timeout: 60_000 };
    const { start, send, open, begun, queue, idOf } = gatedWorkers(rabbit.address);
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    onTestFinished(() => transport.close());
    await start(kind, { connection: withBroker(redis.connection(), rabbit.url), queues: [`${queue}-other`] });
    open('twice');
    await send('twice');
    await expect.poll(() => redis.resultKeys().get(`celery-task-meta-${idOf('twice')}`), within).toContain('SUCCESS');
    await send('busy', { queue: `${queue}-other` });
    await expect.poll(begun, within).toEqual(['twice', 'busy']);
    await send('twice');
    await expect.poll(async () => (await transport.waiting([queue])).get(queue), within).toBe(1);
    open('busy');
    await expect.poll(begun, within).toEqual(['twice', 'busy', 'twice']);
  },
);
