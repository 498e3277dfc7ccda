import { describe } from 'vitest';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { operatorBrokerSuite } from '../conformance/broker/operator-broker-suite.ts';

const redis = redisFixture();
const client = () => redis.client();

describe("the operator's broker client on RabbitMQ", () => {
  const rabbit = rabbitFixture();
  operatorBrokerSuite({
    secret: () => ({ broker: rabbit.url, results: redis.url(), management: rabbit.managementUrl }),
    client,
    prefixKey: 'resultKeyPrefix',
    traits: {
      name: 'RabbitMQ',
      canListWaiting: false,
      canWeighForCelery: false,
      mayDropWaiting: true,
      servesHighestFirst: true,
      maxHeaderBytes: 32 * 1024,
    },
  });
});
