import { describe } from 'vitest';
import { scheduleSuite } from '../conformance/broker/schedule-suite.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const [redis, rabbit] = [redisFixture(), rabbitFixture()];

describe('the schedule with RabbitMQ', () => scheduleSuite('RabbitMQ', redis, () => rabbit.url));
