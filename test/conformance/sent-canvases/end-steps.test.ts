import { describe } from 'vitest';
import { redisFixture } from '../../support/redis/fixture.ts';
import { endStepsSuite } from './end-steps-suite.ts';

const redis = redisFixture();

describe('ending a step of a worker-driven run, with broker and results in one database', () =>
  endStepsSuite(redis, 0));
describe('ending a step of a worker-driven run, with broker and results in two databases', () =>
  endStepsSuite(redis, 1));
