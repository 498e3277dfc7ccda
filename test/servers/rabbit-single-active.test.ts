/** Queues with `x-single-active-consumer` on a real RabbitMQ. */

import { afterEach, describe, expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp-transport.ts';
import { openRabbitConsumer, type RabbitConsumer } from '#io/brokers/rabbitmq/rabbit-consumer.ts';
import { operatorBrokerOnRabbit } from '#io/brokers/rabbitmq/rabbit-operator-broker.ts';
import { WishedQueues } from '#io/brokers/rabbitmq/wished-queues.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { rabbitOfFile } from '../support/rabbitmq.ts';
import { redisOfFile } from '../support/redis-of-file.ts';

const [redis, rabbit] = [redisOfFile(), rabbitOfFile()];
const ends: (() => Promise<unknown>)[] = [];
let labs = 0;

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 60_000, interval: 30 });
const idsOf = (all: readonly Delivery[]): string => all.map(({ text }) => messageId(text)).join(' ');

function connect(): AmqpTransport {
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  ends.push(() => transport.close());
  return transport;
}

/** Claims as a worker does, until it has this many messages. */
async function take(worker: RabbitConsumer, count: number): Promise<readonly Delivery[]> {
  const taken = [...(await worker.claim(count))];
  const signal = AbortSignal.timeout(60_000);
  while (taken.length < count && !signal.aborted) {
    await worker.awaitWork(signal);
    taken.push(...(await worker.claim(count - taken.length)));
  }
  return taken;
}

const finish = (worker: RabbitConsumer, all: readonly Delivery[]): Promise<void> =>
  worker.settle(all.map(({ tag }) => ({ publications: [], results: [], deadLetters: [], tag })));

/** `byApp`: the app has made the queue, and its TaskQueue names no arguments. */
async function lab(type: 'classic' | 'quorum', byApp = false) {
  labs += 1;
  const [queue, prefix, client, transport] = [`q${labs}`, `lab${labs}:`, redis.client(), connect()];
  const wish = { queue, type, arguments: { 'x-single-active-consumer': true } };
  await (byApp ? connect().prepare(wish) : new WishedQueues({ transport, client, prefix }).make(wish));
  const books = operatorBrokerOnRedis({ client, db: 0, prefix, openSubscriber: () => redis.client() });
  const broker = operatorBrokerOnRabbit({ transport, books, client, prefix, settleMs: 0 });
  ends.push(() => broker.close());
  const textOf = (id: string): string =>
    encodeTaskMessage({
      id,
      task: 'demo',
      argsText: '[1]' as JsonText,
      kwargsText: '{}' as JsonText,
      queue,
      deliveryTag: id,
    });
  return {
    queue,
    client,
    broker,
    keys: new BrokerKeys(prefix),
    send: (ids: string) => transport.publish(ids.split(' ').map((id) => ({ queue, priority: 0, text: textOf(id) }))),
    setRules: () => broker.setRules(new Map([[queue, { byKey: { key: ['args', 0], unique: {}, parkedBytes: 1e9 } }]])),
    worker: async (podUid: string): Promise<RabbitConsumer> => {
      const own = redis.client();
      const worker = await openRabbitConsumer({
        client: own,
        db: 0,
        prefix,
        podUid,
        queues: [queue],
        transport: connect(),
        openBlocking: () => redis.client(),
        resultPrefix: '',
        results: { db: 0, prefix: '', expiresSeconds: 60 },
      });
      ends.push(() => worker.end());
      return worker;
    },
  };
}

describe.each([
  { type: 'classic', byApp: false },
  { type: 'quorum', byApp: false },
  { type: 'quorum', byApp: true },
] as const)('a $type queue, made by the app: $byApp', ({ type, byApp }) => {
  test('gives its messages in order to one worker, and to the next when that one has gone', async () => {
    const { worker, send } = await lab(type, byApp);
    const [first, second] = [await worker('first'), await worker('second')];
    await send('a b c d e f');
    const running = await take(first, 2);
    for (let round = 0; round < 3; round += 1) expect(await second.claim(4)).toEqual([]);
    const more = await take(first, 2);
    expect(idsOf([...running, ...more])).toBe('a b c d');
    await finish(first, [...running, ...more]);
    expect(await second.claim(4)).toEqual([]);
    await first.end();
    expect(idsOf(await take(second, 2))).toBe('e f');
  });

  test('is parked by the operator, and one worker gets the parked messages', async () => {
    const { worker, send, setRules, broker, queue } = await lab(type, byApp);
    await setRules();
    await send('a b c d e f');
    await until(async () => {
      await broker.tendLines(queue);
      const { lines } = await broker.readDepths({ queues: [queue], podUids: [] });
      expect(lines?.get(queue)).toMatchObject({ parked: 6, unsorted: 0 });
    });
    const [first, second] = [await worker('first'), await worker('second')];
    expect(idsOf(await take(first, 2))).toBe('a b');
    // Only the refusal of `basic.get` reveals the argument of an app's queue, and these workers never call that.
    if (!byApp) expect(await second.claim(4)).toEqual([]);
  });

  test('is parked by a worker while no operator runs', async () => {
    const { worker, send, setRules } = await lab(type, byApp);
    await setRules();
    await send('a b c');
    expect(idsOf(await take(await worker('only'), 3))).toBe('a b c');
  });
});

test('a worker gets nothing from a classic queue while a consumer of the app is active', async () => {
  const { worker, send, queue } = await lab('classic');
  const [ofApp, end] = [connect().tap(queue), new AbortController()];
  ofApp.listen(end.signal, 1, () => undefined);
  await send('a b');
  await expect.poll(() => ofApp.hasWoken).toBe(true);
  const ours = await worker('ours');
  expect(await ours.claim(4)).toEqual([]);
  end.abort();
  await ofApp.close();
  expect(
    idsOf(await take(ours, 2))
      .split(' ')
      .sort(),
  ).toEqual(['a', 'b']);
});

test('the lock of a worker that does not renew it holds as long as its lease', async () => {
  const { worker, send, queue, client, keys } = await lab('classic');
  await client.set(keys.activeWorker(queue), 'blocked.1', 'EX', 600);
  await client.hset(keys.lease('blocked.1'), 'pod', 'blocked');
  await send('a');
  const standby = await worker('standby');
  expect(await standby.claim(1)).toEqual([]);
  await client.del(keys.lease('blocked.1'));
  expect(idsOf(await take(standby, 1))).toBe('a');
});
