import { describe } from 'vitest';
import { scheduleSuite } from '../conformance/schedule-suite.ts';
import { rabbitOfFile } from '../support/rabbitmq.ts';
import { redisOfFile } from '../support/redis-of-file.ts';

const [redis, rabbit] = [redisOfFile(), rabbitOfFile()];

describe('the schedule with RabbitMQ', () => scheduleSuite('RabbitMQ', redis, () => rabbit.url));
