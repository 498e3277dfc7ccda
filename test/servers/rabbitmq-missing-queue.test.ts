import { afterAll, beforeAll, expect, test } from 'vitest';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { republishPending } from '#io/brokers/rabbitmq/republish.ts';
import { amqpMessage as message } from '../support/rabbitmq/amqp-messages.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const [redis, rabbit] = [redisFixture(), rabbitFixture()];
let transport: AmqpTransport;

beforeAll(async () => {
  transport = openAmqp({ address: rabbit.address, name: 'test' });
  await transport.prepare({ queue: 'q' });
});
afterAll(() => transport.close());

test('does not disturb the count of others that is asked for at the same time', async () => {
  const queues = ['missing', 'q', 'missing too', 'q'];
  const counts = await Promise.all(queues.map((queue) => transport.waiting([queue])));
  expect(counts.map((count) => [...count.keys()])).toEqual([[], ['q'], [], ['q']]);
});

test('does not keep back what gone workers left for others', async () => {
  const keys = new BrokerKeys('books:');
  const client = redis.client();
  const lost = Array.from({ length: 100 }, (_each, index) => message('missing', `${index}`));
  await client.rpush(keys.toRepublish, ...[...lost, message('q', 'a')].map(({ text }) => text));
  expect(await republishPending({ transport, client, keys })).toBe(1);
  expect(await transport.waiting(['q'])).toEqual(new Map([['q', 1]]));
  expect(await client.llen(keys.toRepublish)).toBe(100);
});
