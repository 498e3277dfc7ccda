// The decisions of `report-call.lua` and `pace.lua`, on a real Redis with a simulated clock.
import { beforeEach, describe, expect, test } from 'vitest';
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import { scheduleLua } from '#io/brokers/lua-scripts.ts';
import { readBrokerDepths } from '#io/brokers/redis/depths/read-depths.ts';
import { promptTokens, TokenBudget } from '../../../tools/bench/token-budget.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { openThrottleLab, refusal, runPrompts } from './throttle-lab.ts';

const redis = redisFixture();
const KEEP = -1;
const open = (throttle?: TaskQueueSpec['throttle']) => openThrottleLab(redis.client(), throttle);

beforeEach(() => redis.client().flushall());

describe('a queue with throttle', () => {
  test.each([
    ['status 429 by default', {}, { classes: ['HTTPError'], status: 429 }, 0],
    ['no other status by default', {}, { classes: ['HTTPError'], status: 503 }, KEEP],
    ['a listed status', { statusCodes: [503] }, { classes: ['HTTPError'], status: 503 }, 0],
    ['a named base class, without its module', { for: ['sdk.Busy'] }, { classes: ['VeryBusy', 'Busy'] }, 0],
    ['no status once classes are named', { for: ['Busy'] }, { classes: ['HTTPError'], status: 429 }, KEEP],
    ['TooManyRequests in any case', { for: ['Busy'] }, { classes: ['TooManyRequests'] }, 0],
  ])('takes for a refusal %s', async (_case, throttle, error, verdict) => {
    const lab = await open(throttle);
    expect(await lab.report('a', { error })).toBe(verdict);
    expect((await lab.claim(5)).taken).toBe(verdict === KEEP ? 5 : 0);
  });

  test.each([
    ['for its Retry-After', {}, 7_000, [7_000, 7_000, 7_000]],
    ['twice as long each time without a Retry-After', {}, undefined, [1_000, 2_000, 4_000]],
    ['at least briefly for a Retry-After of 0', {}, 0, [100, 200, 400]],
    ['at most for five minutes', {}, 9e9, [300_000, 300_000]],
    ['at most for maxPause', { maxPause: '1500ms' }, undefined, [1_000, 1_500, 1_500]],
  ])('pauses %s, and then allows one trial call', async (_case, throttle, retryAfterMs, pauses) => {
    const lab = await open(throttle);
    for (const [at, afterMs] of pauses.entries()) {
      await lab.report(`call-${at}`, refusal(retryAfterMs));
      expect(await lab.nextStart()).toEqual({ afterMs, taken: 1 });
    }
  });

  test('waits for a slow trial call until it succeeds, and then starts calls ever faster', async () => {
    const lab = await open();
    await lab.report('a', { ...refusal(1_000), elapsedMs: 5_000 });
    await lab.nextStart();
    lab.nowMs += 3_000;
    expect((await lab.claim(5)).taken).toBe(0);
    await lab.report('a', { elapsedMs: 3_000 });
    const gaps: number[] = [];
    for (let starts = 0; starts < 10; starts += 1) gaps.push((await lab.nextStart()).afterMs);
    expect(gaps[0]).toBe(0);
    expect(gaps.slice(1)).toEqual(gaps.slice(1).toSorted((one, other) => other - one));
    expect(gaps.at(-1)).toBeLessThan((gaps[1] ?? 0) / 2);
  });

  test('backs off once for calls that were refused together', async () => {
    const lab = await open();
    for (const call of 'abcdefgh') expect(await lab.report(call, refusal())).toBe(0);
    expect((await lab.nextStart()).afterMs).toBe(1_000);
  });

  test('pauses for a call that must not run twice, which keeps its error', async () => {
    const lab = await open();
    expect(await lab.report('a', { ...refusal(2_000), mayReturn: false })).toBe(KEEP);
    expect((await lab.nextStart()).afterMs).toBe(2_000);
  });

  test('lets a whole batch start after the pause, and half of it if it is refused again', async () => {
    const lab = await open();
    const sizes: number[] = [];
    for (const batch of ['a b c d e f', 'a b c d e f', 'a b c']) {
      expect(await lab.report(batch, refusal(1_000))).toBe(0);
      sizes.push((await lab.nextStart()).taken);
    }
    expect(sizes).toEqual([6, 3, 2]);
  });

  test('does not blame a call for the success of one that began before its refusal, or of another task', async () => {
    const lab = await open();
    for (let round = 0; round < 10; round += 1) {
      expect(await lab.report('a', refusal(1_000))).not.toBe(KEEP);
      await lab.nextStart();
      await lab.report(`slow-${round}`, { elapsedMs: lab.nowMs + 1 });
      await lab.report(`other-${round}`, { task: 'other' });
    }
  });

  test('puts a call that has waited alone behind the others during a pause, so that another is the trial', async () => {
    const lab = await open();
    const client = redis.client();
    lab.nowMs = Date.now() - lab.epochMs;
    await lab.report('a', refusal(60_000));
    await client.lpush('jobs', 'other');
    await client.hset('held', 'tag', 'entry');
    await client.eval(scheduleLua, 0, '', 'store', 'held', 'index', 'jobs', 'jobs', 'a', '', 'tag', 0, -10, 'refused');
    await client.eval(scheduleLua, 0, '', 'release');
    expect(await client.rpop('jobs', 2)).toEqual(['other', 'refused']);
  });

  test('shows the operator its error and its pause', async () => {
    const lab = await open();
    lab.nowMs = Date.now() - lab.epochMs;
    await lab.report('a', refusal(60_000));
    const sinceMs = lab.epochMs + lab.nowMs;
    const rules = (await readBrokerDepths(redis.client(), '', { queues: ['jobs'], podUids: [] })).rules.get('jobs');
    expect(rules?.throttled).toEqual({ error: 'RateLimitError (HTTP 429)', sinceMs, pausedUntilMs: sinceMs + 60_000 });
    expect(rules?.nextInMs).toBeGreaterThan(10_000);
  });
});

describe('prompts in 32 slots', () => {
  const promptsOf = (length: number) => Array.from({ length }, (_each, nth) => promptTokens(nth));
  const askOf = (budget: TokenBudget) => (tokens: number, nowMs: number) => {
    const seconds = budget.spend(tokens, nowMs);
    return seconds === undefined ? undefined : refusal(seconds * 1_000);
  };

  test.each([
    { kind: 'bucket', returnsToBack: false },
    { kind: 'window', returnsToBack: true },
  ] as const)('use the budget of a $kind, and few are refused', async ({ kind, returnsToBack }) => {
    const budget = new TokenBudget({ kind, tokens: 105_000, periodMs: 5_000 });
    const prompts = promptsOf(1_000);
    const run = await runPrompts(await open(), { prompts, ask: askOf(budget), answerMs: 300, returnsToBack });
    expect(run.failed).toEqual([]);
    expect(budget.refusals).toBeLessThan(100);
    expect(run.lastStartMs).toBeLessThan(1.15 * budget.shortestMs(prompts.reduce((sum, each) => sum + each)));
  });

  test('succeed beside oversized ones, which end with their error within two minutes', async () => {
    const lab = await open();
    const budget = new TokenBudget({ kind: 'bucket', tokens: 105_000, periodMs: 5_000 });
    const prompts = promptsOf(200).with(3, 1e6).with(4, 1e6).with(90, 1e6);
    const { failed } = await runPrompts(lab, { prompts, ask: askOf(budget), answerMs: 300 });
    expect(failed.toSorted()).toEqual([3, 4, 90]);
    expect(lab.nowMs).toBeLessThan(120_000);
  });

  test.each([
    ['all succeed after an outage of ten minutes', 600_000, 0],
    ['all end with their error once nothing has succeeded for giveUpAfter', Infinity, 40],
  ])('%s', async (_case, outageMs, failures) => {
    const lab = await open({ giveUpAfter: '15m' });
    const ask = (_tokens: number, nowMs: number) => (nowMs < outageMs ? refusal() : undefined);
    const { failed } = await runPrompts(lab, { prompts: promptsOf(40), ask, answerMs: 300 });
    expect(failed).toHaveLength(failures);
    expect(lab.nowMs).toBeGreaterThan(Math.min(outageMs, 900_000));
    expect(lab.nowMs).toBeLessThan(Math.min(outageMs, 900_000) + 330_000);
  });
});
