import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { withBroker } from '../../support/connection.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const tasks = new URL('../worker/batched-tasks.ts', import.meta.url).pathname;
const newGate = gateFixture();
const redis = redisFixture();
const rabbit = rabbitFixture();
const workers: WorkerProcess[] = [];
const itemsOf = (length: number, prefix: string): string[] => Array.from({ length }, (_, at) => `${prefix}${at}`);

afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.stop('SIGKILL')));
});

describe.each(['Redis', 'RabbitMQ'])('on %s, a TypeScript worker', (broker) => {
  async function open(queue: string) {
    const connection = broker === 'Redis' ? redis.connection() : withBroker(redis.connection(), rabbit.url);
    const amqp = broker === 'Redis' ? undefined : openAmqp({ address: rabbit.address, name: 'test' });
    onTestFinished(() => amqp?.close());
    await amqp?.prepare({ queue });
    const idOf = (item: string): string => `${broker}-${queue}-${item}`;
    const read = async (items: readonly string[]) =>
      (await Promise.all(items.map((item) => redis.resultKeys().get(`celery-task-meta-${idOf(item)}`)))).map(
        (text) =>
          JSON.parse(text ?? '{}') as { status?: string; result: ([string, number] & { exc_type?: string }) | null },
      );
    return {
      send: (task: string, items: readonly string[], ...further: unknown[]) =>
        (amqp ?? new RedisBroker(brokerOf(connection))).publish(
          items.map((item) => {
            const texts = { argsText: JSON.stringify([item, ...further]) as JsonText, kwargsText: '{}' as JsonText };
            const id = idOf(item);
            return { queue, priority: 0, text: encodeTaskMessage({ id, task, queue, deliveryTag: id, ...texts }) };
          }),
        ),
      start: async () => {
        const worker = await startWorker({ connection, tasks, queues: queue, concurrency: 1, podUid: idOf('pod') });
        workers.push(worker);
        return worker;
      },
      until: async (items: readonly string[], state = /SUCCESS|FAILURE/) => {
        await expect.poll(async () => (await read(items)).every(({ status = '' }) => state.test(status))).toBe(true);
        return (await read(items)).map(({ result }) => result?.exc_type ?? result);
      },
    };
  }

  test('runs full batches in threads and processes, and fails only the calls that throw or exit', async () => {
    const { send, start, until } = await open('full');
    const full = itemsOf(32, 'a');
    await send('inThread', full.slice(0, 16));
    await send('inProcess', full.slice(16));
    const mixed = ['b', 'throw', 'c', 'd', 'exit', 'e'];
    await send('inThread', mixed);
    await start();
    expect(await until(full)).toEqual(full.map((item) => [item, 8]));
    const ends = (await until(mixed)).map((end) => (typeof end === 'string' ? end : end?.[0]));
    expect(ends).toEqual(['b', 'RangeError', 'c', 'd', 'WorkerLostError', 'e']);
  });

  test('that is killed loses no call of its batch, and one that drains finishes its batch', async () => {
    const { send, start, until } = await open('stopped');
    const killed = itemsOf(5, 'k');
    const drained = itemsOf(5, 'd');
    const gate = newGate();
    await send('inThread', killed, gate.path);
    const first = await start();
    await until(killed, /WAITING/);
    await first.stop('SIGKILL');
    gate.open();
    const second = await start();
    expect(await until(killed)).toEqual(killed.map((item) => [item, 1]));
    await second.stop('SIGTERM');
    const nextGate = newGate();
    await send('inThread', drained, nextGate.path);
    const third = await start();
    await until(drained, /WAITING/);
    const exit = third.stop('SIGTERM');
    nextGate.open();
    expect([await exit, await until(drained)]).toEqual([0, drained.map((item) => [item, 5])]);
  });
});
