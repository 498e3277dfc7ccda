import { afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorkerDrivenChain } from '../../support/runs/worker-driven-chain.ts';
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

  test('fails only the call that hangs, and runs the others again through their queue', async () => {
    const { send, start, until } = await open('slow');
    const items = ['hang', 'a', 'b'];
    await send('withLimit', items);
    await start();
    expect(await until(items)).toEqual(['TimeLimitExceeded', ['a', 1], ['b', 1]]);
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

describe('in the batches of a TypeScript worker', () => {
  const work = async (queue: string, concurrency = 1): Promise<void> => {
    const connection = redis.connection();
    workers.push(await startWorker({ connection, tasks, queues: queue, concurrency, podUid: queue }));
  };
  const read = async (id: string) =>
    JSON.parse((await redis.resultKeys().get(`celery-task-meta-${id}`)) ?? '{}') as {
      status?: string;
      result: [item: unknown, size: number];
    };
  async function resultsOf(ids: readonly string[]) {
    const readAll = () => Promise.all(ids.map(read));
    await expect.poll(async () => (await readAll()).map(({ status }) => status)).toEqual(ids.map(() => 'SUCCESS'));
    return (await readAll()).map(({ result }) => result);
  }

  beforeAll(async () => {
    const connection = redis.connection();
    await new RedisBroker(brokerOf(connection)).setRules(
      new Map([
        ['unique', trafficRulesOf({ unique: [{ task: 'inThread' }] })],
        ['limited', trafficRulesOf({ maxInFlight: 3 })],
        ['keyed', trafficRulesOf({ perKey: { key: 'args[0]', maxInFlight: 1 } })],
      ]),
    );
    await runPython(
      { app: new URL('../worker/client.py', import.meta.url).pathname, connection },
      `
from celery import chord
def call(queue, at, *items):
    return app.signature('inThread', items, queue=queue).set(task_id=f'{queue}{at}')
for name in 'ab':
    chord([call('chords', f'{name}{at}', f'{name}{at}') for at in range(3)], call('chords', name)).delay()
for queue, items in dict(history=['a', 'throw', 'b'], unique='abacb', limited='abcdefg', keyed='aabbcc').items():
    for at, item in enumerate(items):
        call(queue, at, item).delay()
for at, tenant in enumerate('aba'):
    call('stamped', at, tenant).stamp(tenant=tenant).delay()`,
    );
  });

  test('the members of two chords run together, and each body gets the results of its own, in order', async () => {
    await work('chords');
    const joined = (await resultsOf(['chordsa', 'chordsb'])).map(([members]) => members);
    expect(joined).toEqual(['a', 'b'].map((name) => itemsOf(3, name).map((item) => [item, 6])));
  });

  test('the steps of worker-driven runs run together, and each is claimed for its own run', async () => {
    const items = itemsOf(3, 'run');
    const runs = await Promise.all(
      items.map((item) => startWorkerDrivenChain(redis.connection(), 'inThread', ['driven', 'driven'], item)),
    );
    await work('driven');
    await expect
      .poll(() => Promise.all(runs.map((run) => run.result())))
      .toMatchObject(items.map((item) => ({ status: 'SUCCESS', result: [[item, 3], 3] })));
    for (const run of runs) expect(await run.outcomes()).toEqual(['Succeeded', 'Succeeded']);
  });

  test('each call has one end in the task history, although the batch was halved', async () => {
    await work('history');
    const ends = async () =>
      (await redis.resultKeys().lrange(attemptEventListKey, 0, -1))
        .flatMap((text) => (JSON.parse(text) as AttemptEventBatch).notes)
        .filter(({ queue, attempt }) => queue === 'history' && attempt !== 'Begun')
        .map(({ id, attempt, batch }) => `${id} ${attempt} ${batch?.size} ${batch?.reruns}`)
        .toSorted();
    await expect.poll(ends).toEqual(['history0 Returned 3 4', 'history1 Raised 3 5', 'history2 Returned 3 6']);
  });

  test('with `unique`, a duplicate is no item, and gets the result of its own primary call', async () => {
    await work('unique');
    expect(await resultsOf(itemsOf(5, 'unique'))).toEqual(['a', 'b', 'a', 'c', 'b'].map((item) => [item, 3]));
  });

  test("a queue's `maxInFlight` counts calls", async () => {
    await work('limited', 2);
    const sizes = (await resultsOf(itemsOf(7, 'limited'))).map(([, size]) => size);
    expect(Math.max(...sizes)).toBe(3);
  });

  test('with `perKey.maxInFlight: 1`, a batch has one call of each key', async () => {
    await work('keyed');
    expect(await resultsOf(itemsOf(6, 'keyed'))).toEqual(['a', 'a', 'b', 'b', 'c', 'c'].map((item) => [item, 3]));
  });

  test('calls that Celery has stamped with different tenants never run together', async () => {
    await work('stamped');
    expect((await resultsOf(itemsOf(3, 'stamped'))).map(([, size]) => size)).toEqual([2, 1, 2]);
  });
});
