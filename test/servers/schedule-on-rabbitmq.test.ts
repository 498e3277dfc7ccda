import { describe } from 'vitest';
import { scheduleSuite } from '../conformance/schedule-suite.ts';
import { rabbitFixture } from '../support/rabbitmq.ts';
import { redisFixture } from '../support/redis-of-file.ts';

const [redis, rabbit] = [redisFixture(), rabbitFixture()];

describe('the schedule with RabbitMQ', () => scheduleSuite('RabbitMQ', redis, () => rabbit.url));
