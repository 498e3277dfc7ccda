import { describe } from 'vitest';
import { scheduleSuite } from '../conformance/broker/schedule-suite.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();

describe('delayed messages (countdown or eta) with RabbitMQ as the broker', () =>
  scheduleSuite('RabbitMQ', redis, () => rabbit.url));
