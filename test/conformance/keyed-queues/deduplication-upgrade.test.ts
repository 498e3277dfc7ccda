import { beforeEach, describe, expect, test } from 'vitest';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import * as current from '#io/brokers/lua-scripts.ts';
import { lastRelease } from '../../released/releases.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { ScriptedQueue, scriptsOf, type Taken } from '../scripted-queue.ts';
import { call } from './keyed-queues-lab.ts';

// Workers carry their own Lua scripts. So during an upgrade two releases park and merge the calls of one queue.

const redis = redisFixture();
beforeEach(() => redis.client().flushall());

const scripts = { released: scriptsOf(lastRelease.commit), current };
const headersOf = ({ text }: Taken) => (JSON.parse(text) as { headers: Record<string, string | undefined> }).headers;

const calls = {
  'an integer': (id: string) => call(id, '[1]'),
  'a whole float': (id: string) => call(id, '[1.0]'),
  'an object': (id: string) => call(id, '[{"b": 1, "a": 2}]'),
  baggage: (id: string) => call(id, '[1]', '{}', { baggage: 'tenant=acme' }),
};
const ordered = { perKey: { key: 'task', maxInFlight: 1, strictOrder: true } };

describe.each([
  ['released', 'current', {}],
  ['current', 'released', {}],
  ['released', 'current', ordered],
  ['current', 'released', ordered],
] as const)('calls that a %s worker has merged, while a %s worker takes over (%j)', (one, other, rules) => {
  describe.each(['ends', 'is retried', 'is requeued'])('and their primary %s,', (fate) => {
    test.each(Object.entries(calls))('all end once, and never run at the same time: %s', async (_, callOf) => {
      const queue = new ScriptedQueue(redis.client());
      await queue.setRules(trafficRulesOf({ ...rules, unique: [{ task: 'work' }] }));
      await queue.send(callOf('first'));
      await queue.send(callOf('merged'));
      let held = await queue.take(`${one}.1`, 9, scripts[one]);
      await queue.send(callOf('late'));
      expect([held.length, await queue.take(`${other}.1`, 9, scripts[other])]).toEqual([1, []]);
      for (const taken of fate === 'ends' ? [] : held) {
        const text = fate === 'is retried' ? taken.text.replace('"retries":0', '"retries":1') : taken.text;
        await queue.requeue({ ...taken, text });
        held = [];
      }
      const ended: string[] = [];
      for (let claims = 0; claims < 6; claims += 1) {
        expect(held.filter((each) => headersOf(each)[mergedHeader] === undefined).length).toBeLessThan(2);
        for (const taken of held) {
          const { id = '', [uniqueHeader]: header } = headersOf(taken);
          if (header !== undefined) await queue.report({ header, id, outcome: id }, scripts[other]);
          await queue.release(taken);
          ended.push(id);
        }
        queue.nowMs += 3_000;
        held = await queue.take(`${other}.1`, 9, scripts[other]);
      }
      expect(ended.toSorted()).toEqual(['first', 'late', 'merged']);
      // `separated` only counts the calls that were not merged, and expires.
      const keys = (await queue.keysLeft()).filter((key) => !key.endsWith('$separated'));
      expect(keys).toEqual(['arp:lines:jobs$state']);
    });
  });
});
