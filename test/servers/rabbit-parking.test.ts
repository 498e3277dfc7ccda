import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { markAsRepublished } from '#core/celery/amqp-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { markRequeued } from '#core/celery/headers/redelivery.ts';
import { beatSendingHeader, deathsHeader } from '#core/celery/task-message.ts';
import type { KeyRules } from '#core/queues/traffic/key-rules.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { QueueDeclaration } from '#io/brokers/operator-broker.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { callOf } from '#io/brokers/rabbitmq/in-flight/call-identity.ts';
import { ParkingBuffer } from '#io/brokers/rabbitmq/parking/parking-buffer.ts';
import { openRabbitConsumer, type RabbitConsumer } from '#io/brokers/rabbitmq/rabbit-consumer.ts';
import { operatorBrokerOnRabbit } from '#io/brokers/rabbitmq/rabbit-operator-broker.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { claimAll, finish, idsOf, nothing, until } from '../support/rabbitmq/deliveries.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { openTcpSwitch } from '../support/network/tcp-switch.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const ends: (() => Promise<unknown>)[] = [];
let labs = 0;

afterAll(async () => {
  for (const end of ends.reverse()) await end();
});

const numbered = (count: number): string => Array.from({ length: count }, (_each, at) => `a${at}`).join(' ');
const withHeader = (text: string, header: string): string => text.replace(/"headers":\s*\{/, `$&${header},`);

function connect(address = rabbit.address): AmqpTransport {
  const transport = openAmqp({ address, name: 'test' });
  ends.push(() => transport.close());
  return transport;
}

/** A queue with rules by key. The first letter of an id is the key of its message. */
async function lab(
  rules: Partial<KeyRules> = {},
  wish: Omit<QueueDeclaration, 'queue'> = {},
  address = rabbit.address,
  etaWaitsIn: 'Redis' | 'Worker' = 'Redis',
) {
  labs += 1;
  const queue = `q${labs}`;
  const prefix = `lab${labs}:`;
  const client = redis.client();
  const transport = connect();
  const books = operatorBrokerOnRedis({ client, db: 0, prefix, openSubscriber: () => redis.client() });
  const ofOperator = connect(address);
  const broker = operatorBrokerOnRabbit({ transport: ofOperator, redisBroker: books, client, prefix, settleMs: 0 });
  ends.push(() => broker.close());
  const byKey = { key: ['kwargs', 'tenant'], unique: {}, parkedBytes: 1e9, ...rules };
  const setRule = (isSet: boolean) => broker.records.setRules(new Map([[queue, isSet ? { byKey } : undefined]]));
  await transport.prepare({ queue, ...wish });
  await setRule(true);
  await broker.schedule.setTrusted?.(new Map([[queue, etaWaitsIn === 'Redis']]));
  const textOf = (id: string, more: object = {}): string => {
    const argsText = '[]' as JsonText;
    const kwargsText = `{"tenant":"${id[0]}"}` as JsonText;
    return encodeTaskMessage({ id, task: 'demo', argsText, kwargsText, queue, deliveryTag: id, ...more });
  };
  const publish = (texts: readonly string[], priority = 0) =>
    transport.publish(texts.map((text) => ({ queue, priority, text })));
  const send = (ids: string, priority = 0) =>
    publish(
      ids.split(' ').map((id) => textOf(id)),
      priority,
    );
  const read = () => broker.readDepths({ queues: [queue], podUids: [] });
  const tendUntil = (lines: object) =>
    until(async () => {
      await broker.maintainKeyQueues(queue);
      expect((await read()).keyQueues?.get(queue)).toMatchObject(lines);
    });
  const worker = async (podUid = 'pod'): Promise<RabbitConsumer> => {
    const results = { db: 0, prefix, expiresSeconds: 60 };
    const about = { client, openBlocking: () => redis.client(), db: 0, prefix, resultPrefix: prefix, results };
    const consumer = await openRabbitConsumer({ ...about, queues: [queue], podUid, transport: connect() });
    ends.push(() => consumer.end());
    return consumer;
  };
  /** Takes from RabbitMQ and parks, and the connection breaks before the acknowledgement. */
  const parkUnacknowledged = async (count: number): Promise<void> => {
    const tap = transport.tap(queue);
    const messages = new ParkingBuffer({ client, prefix, queue });
    while (messages.waiting < count) messages.add((await tap.take(1)).deliveries);
    await messages.parkAll(tap, {});
    await tap.close();
  };
  const keys = new BrokerKeys(prefix);
  const operator = { broker, ofOperator, read, tendUntil, setRule, parkUnacknowledged };
  return { ...operator, queue, client, prefix, books, keys, transport, textOf, publish, send, worker };
}

describe.concurrent.each(['classic', 'quorum'] as const)(
  'a RabbitMQ %s queue with `perKey` settings, which moves its messages into per-key queues in Redis,',
  (type) => {
    test('has its messages moved in order by the operator, and a key with few messages does not wait behind a key with many', async () => {
      const { queue, send, tendUntil, read, worker } = await lab({}, { type });
      await send(`${numbered(400)} b1`);
      await tendUntil({ parked: 401, unsorted: 0 });
      expect((await read()).waiting.get(queue)).toBe(401);
      await until(async () => expect((await read()).listeners?.get(queue)).toBe(0));
      expect(idsOf(await claimAll(await worker(), 401))).toBe(numbered(400).replace('a0', 'a0 b1'));
    });

    test('has its messages moved by one of its workers while the operator is down', async () => {
      const { send, worker } = await lab({}, { type });
      const one = await worker('one');
      const other = await worker('other');
      await Promise.all([one.claim(1), other.claim(1)]);
      await send(numbered(200));
      expect(idsOf(await claimAll(one, 200))).toBe(numbered(200));
    });

    test('drops a redelivered copy of a message that was already moved, but accepts a new call that reuses the task id', async () => {
      const { send, tendUntil, parkUnacknowledged, worker, client, keys, queue } = await lab({}, { type });
      await send('a1 a2 a3');
      // The worker must not get the copies before it has taken the messages.
      await client.set(`${keys.keyQueues(queue)}parker`, '');
      await parkUnacknowledged(3);
      const one = await worker();
      await finish(one, await claimAll(one, 1));
      await claimAll(one, 1);
      await send('a1 z1');
      await tendUntil({ parked: 3, unsorted: 0 });
      await until(async () => expect(await client.hexists(`${keys.keyQueues(queue)}texts`, 'z1')).toBe(1));
      expect(
        idsOf(await one.claim(9))
          .split(' ')
          .sort(),
      ).toEqual(['a1', 'a3', 'z1']);
    });

    test('leaves messages beyond its byte limit in RabbitMQ, where they keep their order', async () => {
      const { queue, broker, client, keys, send, read, worker, textOf } = await lab({ parkedBytes: 5_000 }, { type });
      await send(numbered(40));
      await until(async () => {
        await broker.maintainKeyQueues(queue);
        expect(Number(await client.hget(`${keys.keyQueues(queue)}state`, 'bytes'))).toBeGreaterThanOrEqual(5_000);
      });
      expect((await read()).keyQueues?.get(queue)?.parked).toBeLessThan(5_000 / textOf('a0').length + 3);
      const one = await worker();
      const taken = [] as Delivery[];
      await until(async () => {
        await broker.maintainKeyQueues(queue);
        taken.push(...(await one.claim(40)));
        expect(taken).toHaveLength(40);
      });
      expect(idsOf(taken)).toBe(numbered(40));
    });

    test('gets its messages back from Redis in order when the settings are removed, including messages that a worker requeues later', async () => {
      const { queue, broker, transport, send, tendUntil, setRule, read, worker } = await lab({}, { type });
      await send(`b1 ${numbered(600)}`);
      await tendUntil({ parked: 601 });
      const one = await worker();
      const held = await claimAll(one, 1);
      await setRule(false);
      const returnAll = () =>
        until(async () => {
          await broker.maintainKeyQueues(queue);
          expect((await read()).keyedQueues).toEqual(new Set());
        });
      await returnAll();
      await one.requeue(held);
      expect((await read()).keyedQueues).toEqual(new Set([queue]));
      await returnAll();
      const feed = transport.feed([queue]);
      const got = [] as { text: string }[];
      await until(async () => expect(got.push(...(await feed.take(601)))).toBe(601));
      expect(idsOf(got)).toBe(`${numbered(600)} b1`);
    });
  },
);

describe.concurrent('for a RabbitMQ queue whose messages are moved into per-key queues in Redis', () => {
  test('each message returns to RabbitMQ only once when two processes move the messages back at the same time', async () => {
    const { queue, broker, books, client, prefix, transport, send, tendUntil, setRule, read } = await lab();
    const other = operatorBrokerOnRabbit({ transport: connect(), redisBroker: books, client, prefix, settleMs: 0 });
    ends.push(() => other.close());
    await send(numbered(20));
    await tendUntil({ parked: 20 });
    await setRule(false);
    await until(async () => {
      await Promise.all([broker, other].map((each) => each.maintainKeyQueues(queue)));
      expect((await read()).keyedQueues).toEqual(new Set());
    });
    expect((await transport.waiting([queue])).get(queue)).toBe(20);
  });

  test.each([
    ['count if the queue has them', { maxPriority: 5 }, 'a3 a4 a2 a1', false],
    ['count if its TaskQueue has them too', { maxPriority: 5 }, 'a3 a4 a2 a1', true],
    ['do not count otherwise', {}, 'a1 a2 a3 a4', true],
  ])(
    'messages are ordered by priority only if the RabbitMQ queue has a maximum priority: priorities %s',
    async (_name, wish, order, isWished) => {
      const { queue, broker, send, tendUntil, worker } = await lab({}, wish);
      if (isWished) await broker.prepare({ queue, ...wish });
      for (const [at, priority] of [0, 2, 5, 9].entries()) {
        await send(`a${at + 1}`, priority);
        await tendUntil({ parked: at + 1 });
      }
      expect(idsOf(await claimAll(await worker(), 4))).toBe(order);
    },
  );

  test('a duplicate of a periodic task, or of a message with a future eta, is not stored in Redis a second time', async () => {
    const { queue, broker, publish, textOf, tendUntil, parkUnacknowledged } = await lab();
    await publish([textOf('a1', { eta: '2100-01-01T00:00:00+00:00' })]);
    await parkUnacknowledged(1);
    await publish(['one', 'two'].map((each) => withHeader(textOf('b1'), `"${beatSendingHeader}":"${each}"`)));
    await publish([textOf('z1')]);
    await tendUntil({ parked: 2, unsorted: 0 });
    await until(async () => expect(await broker.withdraw(queue, new Set(['z1']))).toEqual(new Set(['z1'])));
    await tendUntil({ parked: 1 });
    expect(await broker.contentsOf(queue).waiting.countScheduled()).toBe(1);
  });

  test("a finished task does not run again when RabbitMQ redelivers its message because the operator's acknowledgement was lost", async () => {
    const line = await openTcpSwitch(rabbit.address.port);
    ends.push(() => Promise.resolve().then(line.close));
    const through = { ...rabbit.address, port: line.port };
    const { broker, ofOperator, queue, client, keys, send, textOf, tendUntil, worker } = await lab({}, {}, through);
    const one = await worker();
    const taps = [] as object[];
    const open = ofOperator.tap.bind(ofOperator);
    ofOperator.tap = (...about) => {
      const tap = open(...about);
      taps.push(tap);
      return tap;
    };
    await send('z1');
    await tendUntil({ parked: 1 });
    for (const tap of taps) Object.assign(tap, { release: () => undefined });
    await send('a1');
    await tendUntil({ parked: 2 });
    await finish(one, await claimAll(one, 2));
    // The time passes in which the call is known to have been parked, and to be over.
    const { call } = callOf(textOf('a1'), '');
    await until(async () => {
      await broker.maintainKeyQueues(queue);
      expect(await client.ttl(keys.parked(call))).toBeLessThan(60);
      expect((await client.get(keys.call(call))) ?? '').not.toMatch(/^Held/);
    });
    await client.del(keys.parked(call), keys.call(call));
    line.pointAt(rabbit.address.port);
    await until(async () => {
      await broker.maintainKeyQueues(queue).catch(() => undefined);
      expect(await client.ttl(keys.parked(call))).toBeGreaterThan(60);
    });
    await send('b1');
    await tendUntil({ parked: 1, unsorted: 0 });
    expect(idsOf(await claimAll(one, 1))).toBe('b1');
  });

  test('an idle worker starts to obey per-key limits as soon as they are added', async () => {
    const { send, setRule, worker } = await lab({ maxInFlight: 1 });
    await setRule(false);
    const one = await worker();
    await one.claim(1);
    const woken = one.awaitWork(new AbortController().signal);
    await setRule(true);
    await send('a1 a2 b1');
    await woken;
    expect(idsOf(await claimAll(one, 2))).toMatch(/^a\d b1$/);
  });

  test('a redelivered message keeps its count of worker deaths, which RabbitMQ does not carry', async () => {
    const { client, keys, publish, textOf, tendUntil, worker } = await lab();
    await client.rpush(keys.lost('a1.0'), `{"${deathsHeader}":[0,2]}`);
    await publish([markRequeued(textOf('a1')) ?? '']);
    await tendUntil({ parked: 1 });
    expect((await claimAll(await worker(), 1))[0]?.text).toContain(`"${deathsHeader}":[0,2]`);
  });

  test('a message that its task requeues stays in Redis', async () => {
    const { queue, send, tendUntil, worker } = await lab();
    await send('a1');
    await tendUntil({ parked: 1 });
    const one = await worker();
    const { tag, text } = (await claimAll(one, 1))[0] ?? { tag: '', text: '' };
    await one.settle([{ ...nothing, tag, publications: [{ queue, priority: 0, text: markRequeued(text) ?? '' }] }]);
    expect(idsOf(await claimAll(one, 1))).toBe('a1');
  });

  // No parker runs here, since it would take the message from the list.
  test('the message of a dead Celery worker is requeued in Redis', async () => {
    const { queue, broker, client, keys, textOf } = await lab();
    const text = textOf('a1');
    const name = 'here:space:pool:gone.1';
    const itsTag = `arp:gone.1:${queue}:0`;
    await client.hset(keys.unackedSets, name, '{"broker": "RabbitMQ"}');
    await client.hset(keys.unackedSet(name).unacked, itsTag, `[${text}, "", "${queue}"]`);
    await client.zadd(keys.unackedSet(name).unackedIndex, 1, itsTag);
    expect(await broker.retire('gone', 'Stopped')).toBe(1);
    expect(idsOf((await client.lrange(keys.list(queue), 0, -1)).map((each) => ({ text: each })))).toBe('a1');
  });

  test("a worker treats a running task's message as lost if the operator has requeued it, but not if Redis has only lost its record", async () => {
    const { broker, client, keys, send, tendUntil, worker } = await lab();
    await send('a1');
    await tendUntil({ parked: 1 });
    const one = await worker();
    const tags = (await claimAll(one, 1)).map(({ tag }) => tag);
    await client.del(keys.unacked, keys.unackedIndex, ...(await client.keys(keys.call('*'))));
    expect(await one.findLost(tags)).toEqual([]);
    await broker.requeueFromUnresponsive('pod');
    expect(await one.findLost(tags)).toEqual(tags);
  });

  test("turning deduplication off returns a duplicate call to RabbitMQ as an ordinary message if it was still waiting for the original's result", async () => {
    const { queue, broker, transport, send, tendUntil, setRule, worker } = await lab({ unique: { demo: {} } });
    await send('a1 a2');
    await tendUntil({ parked: 2, merged: 1 });
    const one = await worker();
    const taken = await claimAll(one, 1);
    const header = new RegExp(`"${uniqueHeader}":"([^"]*)"`).exec(taken[0]?.text ?? '')?.[1] ?? '';
    await one.endPrimary({ header, id: 'a1', outcome: () => 'x'.repeat(200_000) });
    await finish(one, taken);
    await setRule(false);
    const feed = transport.feed([queue]);
    const got = [] as { text: string }[];
    await until(async () => {
      await broker.maintainKeyQueues(queue);
      expect(got.push(...(await feed.take(1)))).toBe(1);
    });
    expect([idsOf(got), got[0]?.text.includes(mergedHeader)]).toEqual(['a2', false]);
  });

  test("a worker moves the messages to Redis instead of the operator if the operator's RabbitMQ account may not read the queue", async () => {
    const user = `${rabbit.address.vhost}-blind`;
    await rabbit.manage('PUT', `/users/${user}`, { password: user, tags: '' });
    ends.push(() => rabbit.manage('DELETE', `/users/${user}`));
    await rabbit.manage('PUT', `/permissions/VHOST/${user}`, { configure: '.*', write: '.*', read: '' });
    const { send, tendUntil, worker } = await lab({}, {}, { ...rabbit.address, username: user, password: user });
    await send('a1');
    await tendUntil({ parked: 0, unsorted: 1, needsWorker: true });
    expect(idsOf(await claimAll(await worker(), 1))).toBe('a1');
  });
});

test('while Redis is completely out of memory, the messages of a `perKey` queue stay in RabbitMQ, and none is lost', async () => {
  const { send, tendUntil, client, transport, queue, worker, broker } = await lab();
  await send('a1');
  await tendUntil({ parked: 1 });
  await client.config('SET', 'maxmemory', '1');
  onTestFinished(async () => {
    await client.config('SET', 'maxmemory', '0');
  });
  await send('a2 a3');
  await until(async () => {
    await broker.maintainKeyQueues(queue);
    expect((await transport.count([queue])).get(queue)?.listeners).toBe(0);
  });
  await tendUntil({ parked: 1, unsorted: 2 });
  await client.config('SET', 'maxmemory', '0');
  await tendUntil({ parked: 3, unsorted: 0 });
  expect(idsOf(await claimAll(await worker(), 3))).toBe('a1 a2 a3');
});

test('a task that an exchange routes to two `perKey` queues is stored in Redis once for each queue, even when it is redelivered', async () => {
  const { queue, client, prefix, broker, transport, textOf } = await lab();
  const queues = [queue, `${queue}-audit`];
  const byKey = { key: ['kwargs', 'tenant'], unique: {}, parkedBytes: 1e9 };
  await broker.records.setRules(new Map(queues.map((name) => [name, { byKey }])));
  for (const name of queues) {
    await transport.prepare({ queue: name });
    await transport.publish([{ queue: name, priority: 0, text: markRequeued(textOf('a1'))! }]);
  }
  // No message is acknowledged, so RabbitMQ delivers each of them twice.
  for (const name of [...queues, ...queues]) {
    const tap = transport.tap(name);
    const messages = new ParkingBuffer({ client, prefix, queue: name });
    while (messages.waiting < 1) messages.add((await tap.take(1)).deliveries);
    await messages.parkAll(tap, {});
    await tap.close();
  }
  const { keyQueues } = await broker.readDepths({ queues, podUids: [] });
  expect(queues.map((name) => keyQueues?.get(name)?.parked)).toEqual([1, 1]);
});

describe('a RabbitMQ queue with `perKey` and without `etaWaitsIn: Redis`', () => {
  const quorum = { type: 'quorum', arguments: { 'x-delivery-limit': 1 } } as const;

  test('gets its parked messages and countdowns back after Redis has lost its data, but not those that have run', async () => {
    const site = await lab({}, quorum, rabbit.address, 'Worker');
    const { queue, client, prefix, send, publish, textOf, tendUntil, setRule, read, worker } = site;
    await send(`b1 ${numbered(300)}`);
    await tendUntil({ parked: 301, unsorted: 0 });
    const before = await worker('before');
    await finish(before, await claimAll(before, 1));
    await before.end();
    await until(async () => {
      await tendUntil({ parked: 300 });
      // The marker of a message is cut short once the message is acknowledged.
      expect(await client.ttl(site.keys.parked(callOf(textOf('b1'), '?').call))).toBeLessThanOrEqual(10);
    });
    await publish([textOf('c1', { eta: new Date(Date.now() + 3_000).toISOString() })]);
    await until(async () => expect((await read()).schedule?.held?.get(queue)).toBe(1));
    await client.del(await client.keys(`${prefix}*`));
    await setRule(true);
    await tendUntil({ parked: 301, unsorted: 0 });
    const taken = await claimAll(await worker(), 301);
    expect(idsOf(taken).split(' ').toSorted()).toEqual(`${numbered(300)} c1`.split(' ').toSorted());
  });

  test('renews the marker of a message that stays parked, without which it would be resent after it has run', async () => {
    const { client, keys, send, publish, textOf, tendUntil } = await lab({}, quorum, rabbit.address, 'Worker');
    const marker = keys.parked(callOf(textOf('a1'), '?').call);
    await send('a1');
    await tendUntil({ parked: 1 });
    expect(await client.del(marker)).toBe(1);
    await publish([markAsRepublished(textOf('a1'))]);
    await tendUntil({ parked: 1, unacknowledged: 2 });
    expect(await client.ttl(marker)).toBeGreaterThan(3_600);
  });

  test('returns each parked message to RabbitMQ once when `perKey` is removed', async () => {
    const { queue, broker, transport, send, tendUntil, setRule } = await lab({}, quorum, rabbit.address, 'Worker');
    await send(numbered(20));
    await tendUntil({ parked: 20, unacknowledged: 20 });
    await setRule(false);
    await until(async () => expect(await broker.maintainKeyQueues(queue)).toMatchObject({ hasWorkLeft: false }));
    await broker.close();
    await until(async () => expect((await transport.waiting([queue])).get(queue)).toBe(20));
  });
});
