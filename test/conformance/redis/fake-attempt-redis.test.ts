import { expect, test } from 'vitest';
import { FakeAttemptRedis } from '../../../tools/simulation/cost/fake-attempt-redis.ts';
import { runSeed } from '../../../tools/simulation/runner/run-seed.ts';
import { patchMethod } from '../../../tools/simulation/bugs/patch-method.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();

test('the fake Redis in which simulations record task attempts answers each command as a real Redis does', async () => {
  const calls: { readonly command: string; readonly words: readonly string[]; readonly answer: unknown }[] = [];
  const spoil = (): (() => void) =>
    patchMethod(FakeAttemptRedis.prototype, 'perform', (perform) => {
      return function (this: FakeAttemptRedis, command, words) {
        calls.push({ command, words, answer: perform.call(this, command, words) });
        return calls.at(-1)?.answer;
      };
    });
  await runSeed(1, { costs: true, kinds: ['AnswerLost', 'OperatorCrash', 'MessageRepeated'], spoil });
  expect(new Set(calls.map(({ command }) => command)).size).toBeGreaterThanOrEqual(8);

  const client = redis.client();
  const answers = await Promise.all(calls.map(({ command, words }) => client.call(command, [...words])));
  // Hashes and sets have no order.
  const inOrder = (answer: unknown, at: number): unknown =>
    ['hkeys', 'smembers'].includes(calls[at]?.command ?? '') ? (answer as string[]).toSorted() : answer;
  expect(calls.map(({ answer }, at) => inOrder(answer, at))).toEqual(answers.map(inOrder));
});
