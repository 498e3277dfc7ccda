import { describe } from 'vitest';
import { redisFixture } from '../../support/redis/fixture.ts';
import { endStepsSuite } from './end-steps-suite.ts';

const redis = redisFixture();

describe("with broker and results in one Redis database, a worker's script for finishing a canvas step without the operator", () =>
  endStepsSuite(redis, 0));
describe("with broker and results in two Redis databases, a worker's script for finishing a canvas step without the operator", () =>
  endStepsSuite(redis, 1));
