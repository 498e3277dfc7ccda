import type { Redis } from 'ioredis';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { markAsRepublished } from '#core/celery/amqp-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { markRequeued } from '#core/celery/headers/redelivery.ts';
import { deathsHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { noEffects } from '#core/tasks/execution/settle.ts';
import type { Delivery, Publication, Settlement } from '#io/brokers/broker.ts';
import { attemptKey, messageId } from '#io/brokers/message-text.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { callOf } from '#io/brokers/rabbitmq/in-flight/call-identity.ts';
import { InFlightRecorder } from '#io/brokers/rabbitmq/in-flight/in-flight-recorder.ts';
import { openRabbitConsumer, type RabbitConsumer } from '#io/brokers/rabbitmq/rabbit-consumer.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { RedisChordCounter } from '#io/results/redis/redis-chord-counter.ts';
import { applyEffects } from '#worker/runtime/apply-effects.ts';
import { heldCalls, startLauncher } from '../conformance/rabbitmq-in-flight/consumers.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const prefix = 'arp:amqp:test:';
const redis = redisFixture();
const rabbit = rabbitFixture();
const ends: (() => Promise<void>)[] = [];
let last = 0;

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

function message(queue: string, id: string, more: object = {}): Publication {
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  return {
    queue,
    priority: 0,
    text: encodeTaskMessage({ id, task: 'demo', argsText, kwargsText, queue, deliveryTag: id, ...more }),
  };
}

function ended(delivery: Delivery | undefined, more: Partial<Settlement> = {}): Settlement {
  const { tag, text } = delivery ?? { tag: undefined, text: '' };
  const result = { id: messageId(text) ?? '', text: '{"status": "SUCCESS", "result": 1}' };
  return { publications: [], results: [result], deadLetters: [], tag, ...more };
}

function idsOf(deliveries: readonly Delivery[]): readonly (string | undefined)[] {
  return deliveries.map(({ text }) => messageId(text));
}

type Opened = RabbitConsumer & { readonly transport: AmqpTransport };

interface Place {
  readonly queue: string;
  readonly client: Redis;
  readonly transport: AmqpTransport;
  readonly broker: RedisBroker;
  readonly open: (podUid: string, acknowledgeAfterMs?: number) => Promise<Opened>;
  readonly left: () => Promise<number | undefined>;
}

async function place(): Promise<Place> {
  last += 1;
  const queue = `q${last}`;
  const client = redis.client();
  const connect = (): AmqpTransport => {
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    ends.push(() => transport.close());
    return transport;
  };
  const transport = connect();
  await transport.prepare({ queue });
  return {
    queue,
    client,
    transport,
    broker: new RedisBroker({ client, prefix }),
    open: async (podUid, acknowledgeAfterMs) => {
      const own = connect();
      const results = { db: 0, prefix: '', expiresSeconds: 60 };
      const about = { client, openBlocking: () => redis.client(), db: 0, prefix, resultPrefix: '', results };
      const more = acknowledgeAfterMs === undefined ? {} : { acknowledgeAfterMs };
      const consumer = await openRabbitConsumer({ ...about, ...more, queues: [queue], podUid, transport: own });
      ends.push(() => consumer.end());
      return Object.assign(consumer, { transport: own });
    },
    left: async () => (await transport.waiting([queue])).get(queue),
  };
}

describe('a worker on RabbitMQ', () => {
  test('takes no more messages than it has free capacity for, and leaves no bookkeeping in Redis after it stops', async () => {
    const { queue, client, transport, open, left } = await place();
    const worker = await open('pod-a');
    await transport.publish([message(queue, 'a1'), message(queue, 'a2'), message(queue, 'a3')]);
    const taken = await worker.claim(2);
    expect(idsOf(taken)).toEqual(['a1', 'a2']);
    expect(await left()).toBe(1);
    await worker.settle(taken.map((each) => ended(each)));
    expect(await client.get('celery-task-meta-a1')).toContain('SUCCESS');
    await worker.end();
    expect(await left()).toBe(1);
    expect(await client.hlen(`${prefix}unacked`)).toBe(0);
    await expect.poll(() => heldCalls(client, prefix)).toBe(0);
  });

  test('loses nothing when it is killed: its task runs once more, although both RabbitMQ and Redis requeue it', async () => {
    const { queue, transport, broker, open, left } = await place();
    const worker = await open('pod-b');
    await transport.publish([message(queue, 'b1')]);
    expect(idsOf(await worker.claim(1))).toEqual(['b1']);
    // Its connection breaks, so RabbitMQ returns the message at once. Nobody knows yet that the worker is dead.
    await worker.transport.close();
    await expect.poll(left).toBe(1);
    const other = await open('pod-c');
    expect(await other.claim(1)).toEqual([]);
    expect(await left()).toBe(0);
    expect(await broker.retire('pod-b')).toBe(1);
    const [again] = await other.claim(1);
    expect(again?.text).toContain('"redelivered":true');
    await other.settle([ended(again)]);
    expect(await other.claim(1)).toEqual([]);
  });

  test('does not run a redelivered copy while the original runs, nor after it has ended', async () => {
    const { queue, transport, open, left } = await place();
    const worker = await open('pod-d');
    await transport.publish([message(queue, 'd1')]);
    const [first] = await worker.claim(1);
    await transport.publish([message(queue, 'd1')]);
    expect(await worker.claim(1)).toEqual([]);
    await worker.settle([ended(first)]);
    const { text } = message(queue, 'd1');
    await transport.publish([
      { queue, priority: 0, text: text.replace('"headers":{', '"headers":{"redelivered":true,') },
    ]);
    expect(await worker.claim(1)).toEqual([]);
    await expect.poll(left).toBe(0);
  });

  test('can receive a message again after it was requeued, and also a retry with the same task id', async () => {
    const { queue, transport, open } = await place();
    const worker = await open('pod-e');
    const other = await open('pod-f');
    await transport.publish([message(queue, 'e1')]);
    const [first] = await worker.claim(1);
    const back = ended(first, { results: [], publications: [{ queue, priority: 0, text: first?.text ?? '' }] });
    const settled = worker.settle([back]);
    const again: Delivery[] = [];
    await expect.poll(async () => again.push(...(await other.claim(1)))).toBe(1);
    await settled;
    const retry = message(queue, 'e1', { retries: 1 });
    await other.settle([ended(again[0], { results: [], publications: [retry] })]);
    expect(idsOf(await other.claim(1))).toEqual(['e1']);
  });

  test('drops a redelivered message whose task has already sent its retry, but runs a new call with the same id', async () => {
    const { queue, transport, open, left } = await place();
    const worker = await open('pod-r');
    const other = await open('pod-s');
    await transport.publish([message(queue, 'r1')]);
    const [first] = await worker.claim(1);
    // The acknowledgement is lost with the connection.
    vi.spyOn(worker.transport, 'publish').mockImplementationOnce(async (messages) => {
      await worker.transport.close();
      return transport.publish(messages);
    });
    const publications = [message(queue, 'r1', { retries: 1 })];
    await worker.settle([ended(first, { results: [], publications, isRetry: true })]);
    await expect.poll(left).toBe(2);
    expect((await other.claim(2)).map(({ text }) => attemptKey(text))).toEqual(['1.r1']);
    await transport.publish([message(queue, 'r1')]);
    expect((await other.claim(1)).map(({ text }) => attemptKey(text))).toEqual(['0.r1']);
  });

  test.each([
    ['a member of a chord', { embed: { callbacks: [], errbacks: [], chain: [], chord: '{"task":"body"}' } }],
    ['a task without a result', {}],
  ])("runs %s only once if both RabbitMQ and Redis requeue it after a worker's death", async (_what, more) => {
    const { queue, client, transport, open, left } = await place();
    const dead = await open('pod-t');
    const worker = await open('pod-u');
    const sent = message(queue, `${queue}-member`, more);
    await transport.publish([sent]);
    const held = await dead.claim(1);
    await dead.transport.close();
    await dead.requeue(held);
    await expect.poll(left).toBe(1);
    const [returned] = await worker.claim(1);
    const part = { taskId: 'member', groupId: queue, index: 0, status: 'SUCCESS', resultText: '1' as JsonText };
    const leavings = { ...noEffects, chordParts: 'embed' in more ? [{ ...part, body: '{}' as JsonText }] : [] };
    const ports = {
      chords: new RedisChordCounter(client, ''),
      settler: { settle: (one: Settlement) => worker.settle([one]) },
    };
    await applyEffects(returned!, {} as TaskMessage, leavings, { ports, context: {} } as never);
    await transport.publish([message(queue, `${queue}-after`)]);
    await expect.poll(left).toBe(2);
    expect(idsOf(await worker.claim(2))).toEqual([`${queue}-after`]);
  });

  test('does not run a redelivered message while another worker has finished that task and is still trying to send the next step', async () => {
    const { queue, transport, open, left } = await place();
    const worker = await open('pod-j');
    const other = await open('pod-k');
    await transport.publish([message(queue, 'j1')]);
    const [first] = await worker.claim(1);
    await worker.transport.close();
    const settled = worker.settle([ended(first, { publications: [message(queue, 'j2')] })]);
    await expect(settled).rejects.toMatchObject({ name: 'BrokerUnavailable' });
    await expect.poll(left).toBe(1);
    expect(await other.claim(1)).toEqual([]);
  });

  test('lets another worker take a message that it requeues, even if it checks Redis for lost messages at that moment', async () => {
    const { queue, client, transport, open } = await place();
    const worker = await open('pod-l');
    const other = await open('pod-m');
    await transport.publish([message(queue, 'l1')]);
    const [first] = await worker.claim(1);
    const { tag = '', text = '' } = first ?? {};
    vi.spyOn(worker.transport, 'publish').mockImplementationOnce(async (messages) => {
      // Redis removes the record when all is sent. The worker may hear of that before it gets the answer.
      await client.hdel(`${prefix}unacked`, tag);
      expect(await worker.findLost([tag])).toEqual([tag]);
      return transport.publish(messages);
    });
    await worker.settle([ended(first, { results: [], publications: [{ queue, priority: 0, text }] })]);
    expect(idsOf(await other.claim(1))).toEqual(['l1']);
  });

  test('loses no message, and runs no message twice, if Redis fails just after the message was taken from RabbitMQ', async () => {
    const { queue, client, transport, open } = await place();
    const worker = await open('pod-n');
    const other = await open('pod-o');
    const claimInVain = async (id: string): Promise<void> => {
      // Only the script that claims this message reads the key.
      const key = `${prefix}arp:copies-begun:${callOf(message(queue, id).text, id).call}`;
      await client.hset(key, 'no', 'string');
      await expect(worker.claim(1)).rejects.toMatchObject({ name: 'BrokerUnavailable' });
      await client.del(key);
    };
    await transport.publish([message(queue, 'n1')]);
    await other.requeue(await other.claim(1));
    await claimInVain('n1');
    const taken = await worker.claim(1);
    expect(idsOf(taken)).toEqual(['n1']);
    await worker.settle(taken.map((each) => ended(each)));

    await transport.publish([message(queue, 'n2')]);
    await claimInVain('n2');
    await worker.transport.close();
    const again: Delivery[] = [];
    await expect.poll(async () => again.push(...(await other.claim(1)))).toBe(1);
    await other.settle(again.map((each) => ended(each)));
    await expect(worker.claim(1)).rejects.toMatchObject({ name: 'BrokerUnavailable' });
  });

  test.each([
    ['with a result', {}],
    ['without a result', { results: [], endsWithoutProof: true }],
  ])(
    'does not run a message received just before a disconnect if another worker has already finished its redelivered copy %s',
    async (_how, end) => {
      const { queue, transport, open, left } = await place();
      const worker = await open('pod-v');
      const other = await open('pod-w');
      await transport.publish([message(queue, queue)]);
      const enter = Reflect.get<InFlightRecorder, 'record'>(InFlightRecorder.prototype, 'record');
      const late = vi.spyOn(InFlightRecorder.prototype, 'record').mockImplementation(async function (
        this: InFlightRecorder,
        all,
      ) {
        if (all.length === 0) return [];
        late.mockRestore();
        await worker.transport.close();
        await expect.poll(left).toBe(1);
        const [copy] = await other.claim(1);
        await other.settle([ended(copy, end)]);
        return enter.call(this, all);
      });
      expect(await worker.claim(1).finally(() => late.mockRestore())).toEqual([]);
      // A new call with the same id runs.
      await transport.publish([message(queue, queue)]);
      expect(idsOf(await other.claim(1))).toEqual([queue]);
    },
  );

  test('drops the redelivered copy of a task that ended, without storing a result, just before the connection broke', async () => {
    const { queue, client, transport, open } = await place();
    const worker = await open('pod-x');
    const sent = message(queue, 'x1');
    await transport.publish([sent]);
    const [first] = await worker.claim(1);
    await worker.settle([ended(first, { results: [], endsWithoutProof: true })]);
    const secondsOver = () => client.ttl(`${prefix}arp:call:${callOf(sent.text, '').call}`);
    await expect.poll(secondsOver).toBeLessThan(60);
    await worker.transport.close();
    await expect.poll(secondsOver).toBeGreaterThan(3_600);
    await transport.publish([{ ...sent, text: markRequeued(sent.text)! }, message(queue, 'x2')]);
    expect(idsOf(await (await open('pod-y')).claim(2))).toEqual(['x2']);
  });

  test('does not run a redelivered copy of a message that a Python Celery worker is running, until that Celery worker dies', async () => {
    const { queue, transport, broker, open, left } = await place();
    const launcher = await startLauncher();
    ends.push(() => launcher.stop());
    const celery = await launcher.open('Current', redis.url(), 'pod-celery', prefix);
    const worker = await open('pod-z');
    const sent = message(queue, 'z1');
    await celery.take(sent.text, 'First', queue);
    await transport.publish([{ ...sent, text: markAsRepublished(sent.text) }]);
    expect(await worker.claim(1)).toEqual([]);
    // A worker without room does not ask again.
    await expect.poll(left).toBe(1);
    expect(await worker.claim(1)).toEqual([]);
    await broker.retire('pod-celery', 'Died');
    const again: Delivery[] = [];
    while (again.length === 0) {
      await worker.awaitWork(new AbortController().signal);
      again.push(...(await worker.claim(1)));
    }
    expect(JSON.parse(again[0]!.text)).toMatchObject({ headers: { id: 'z1', [deathsHeader]: [0, 1] } });
  });

  test("runs a requeued task although a fanout exchange's copy of the task in another queue has succeeded", async () => {
    const billing = await place();
    const audit = await place();
    const declare = { type: 'fanout', durable: true, autoDelete: false, arguments: {} };
    for (const { queue, transport } of [billing, audit])
      await transport.bind({ queue, bindings: [{ exchange: 'orders', key: '', declare }] });
    const { body } = JSON.parse(message('', 'order').text) as { body: string };
    const properties = { content_type: 'application/json', headers: { id: 'order', task: 'demo' } };
    const publication = { routing_key: '', payload: body, payload_encoding: 'base64', properties };
    await rabbit.manage('POST', '/exchanges/VHOST/orders/publish', publication);
    const first = await billing.open('pod-billing');
    await first.settle([ended((await first.claim(1))[0])]);
    expect(await billing.client.get('celery-task-meta-order')).toContain('SUCCESS');
    const tap = audit.transport.tap(audit.queue);
    for (const delivery of (await tap.take(1)).deliveries) tap.release(delivery, 'Back');
    await tap.close();
    await expect.poll(audit.left).toBe(1);
    expect(idsOf(await (await audit.open('pod-audit')).claim(1))).toEqual(['order']);
  });

  test('declares the missing queue of a next step, as Celery does', async () => {
    const { queue, transport, open } = await place();
    const worker = await open('pod-g');
    await transport.publish([message(queue, 'g1')]);
    const [first] = await worker.claim(1);
    await worker.settle([ended(first, { publications: [message(`${queue}-new`, 'g2')] })]);
    expect(await transport.waiting([`${queue}-new`])).toEqual(new Map([[`${queue}-new`, 1]]));
  });

  test('returns a message to its queue if the pod is told to stop taking tasks just as the message arrives', async () => {
    const { queue, client, transport, open, left } = await place();
    const worker = await open('pod-rest');
    await transport.publish([message(queue, 'rest1')]);
    const enter = Reflect.get<InFlightRecorder, 'record'>(InFlightRecorder.prototype, 'record');
    const late = vi.spyOn(InFlightRecorder.prototype, 'record').mockImplementation(async function (
      this: InFlightRecorder,
      all,
    ) {
      if (all.length > 0) await client.set(`${prefix}arp:rest:pod-rest`, '1');
      return enter.call(this, all);
    });
    expect(await worker.claim(1).finally(() => late.mockRestore())).toEqual([]);
    await expect.poll(left).toBe(1);
    expect(await worker.claim(1)).toEqual([]);
    expect(worker.isCordoned).toBe(true);
    await client.del(`${prefix}arp:rest:pod-rest`);
    const taken = await worker.claim(1);
    expect(idsOf(taken)).toEqual(['rest1']);
    await worker.settle(taken.map((each) => ended(each)));
  });

  test('runs a call that repeats one that has just ended, although it woke a worker that could not take it', async () => {
    const { queue, client, transport, open, left } = await place();
    const woken = await open('pod-woken');
    const other = await open('pod-other');
    await transport.publish([message(queue, 'twice')]);
    await other.settle((await other.claim(1)).map((each) => ended(each)));
    const { call } = callOf(message(queue, 'twice').text, '');
    await expect.poll(() => client.get(`${prefix}arp:call:${call}`)).toMatch(/^Over/);
    const wake = woken.awaitWork(new AbortController().signal);
    await transport.publish([message(queue, 'twice')]);
    await wake;
    await client.set(`${prefix}arp:rest:pod-woken`, '1');
    expect(await woken.claim(1)).toEqual([]);
    await expect.poll(left).toBe(1);
    expect(idsOf(await other.claim(1))).toEqual(['twice']);
  });

  test('is woken by a new message, and by a requeued one', async () => {
    const { queue, transport, open } = await place();
    const worker = await open('pod-h');
    const other = await open('pod-i');
    const { signal } = new AbortController();
    const wokenByMessage = other.awaitWork(signal);
    await transport.publish([message(queue, 'h1')]);
    await wokenByMessage;
    const taken = await other.claim(1);
    expect(await worker.claim(1)).toEqual([]);
    const wokenByReturn = worker.awaitWork(signal);
    await other.requeue(taken);
    await wokenByReturn;
    expect(idsOf(await worker.claim(1))).toEqual(['h1']);
  });
});
