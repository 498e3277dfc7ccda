import { describe } from 'vitest';
import { redisFixture } from '../../support/redis/fixture.ts';
import { operatorBrokerSuite } from './operator-broker-suite.ts';

const redis = redisFixture();
const client = () => redis.client();

describe("the operator's broker client on Redis", () => {
  operatorBrokerSuite({
    secret: () => ({ broker: redis.url(), results: redis.url(), keyPrefix: 'team:' }),
    client,
    prefixKey: 'keyPrefix',
    traits: {
      name: 'Redis',
      canListWaiting: true,
      canWeighForCelery: true,
      mayDropWaiting: false,
      servesHighestFirst: false,
      maxHeaderBytes: 1024 * 1024,
    },
  });
});
