import { beforeEach, describe, expect, test } from 'vitest';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import * as current from '#io/brokers/lua-scripts.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { call, type Rules } from './keyed-queues-lab.ts';
import { ScriptedQueue, scriptsOf, type Taken } from '../scripted-queue.ts';

// Workers carry their own Lua scripts. So during an upgrade two releases sort and hand out the messages of one queue.

const redis = redisFixture();
beforeEach(() => redis.client().flushall());

const scripts = { released: scriptsOf('64288eb2'), current };
type Release = keyof typeof scripts;

const headersOf = ({ text }: Taken) => (JSON.parse(text) as { headers: Record<string, string | undefined> }).headers;

async function lab(rules: Rules) {
  const queue = new ScriptedQueue(redis.client());
  await queue.setRules(trafficRulesOf(rules));
  const held: (readonly [Taken, Release])[] = [];
  return {
    queue,
    /** `b=a` is the call b with the outcome of a. */
    take: async (release: Release): Promise<string> => {
      queue.nowMs += 1_000;
      const taken = await queue.take(`${release}.1`, 9, scripts[release]);
      held.push(...taken.map((each) => [each, release] as const));
      const names = taken.map(headersOf).map((each) => [each['id'], each[mergedHeader]].filter(Boolean).join('='));
      return names.join(' ');
    },
    finishAll: async (): Promise<void> => {
      for (const [taken, release] of held.splice(0)) {
        const { id = '', [uniqueHeader]: header } = headersOf(taken);
        if (header !== undefined) await queue.report({ header, id, outcome: id }, scripts[release]);
        await queue.release(taken);
      }
    },
  };
}

const uuid = '[{"__type__": "uuid", "__value__": {"hex": "0f8fad5bd9cb469fa16570867728950e"}}]';
const uuidAsText = '["0f8fad5b-d9cb-469f-a165-70867728950e"]';
const mutex = { perKey: { key: 'args[0]', maxInFlight: 1 } };

describe.each([
  ['released', 'current'],
  ['current', 'released'],
] as const)(
  'during an upgrade, while a worker of the %s Arpeggio version runs a task, a worker of the %s version',
  (one, other) => {
    test.each([uuid, uuidAsText, '[7]'])(
      'obeys the `perKey` limit of one running task for the key %s',
      async (args) => {
        const { queue, take, finishAll } = await lab(mutex);
        await queue.send(call('first', args));
        expect(await take(one)).toBe('first');
        await queue.send(call('second', args));
        expect(await take(other)).toBe('');
        await finishAll();
        expect(await take(other)).toBe('second');
      },
    );

    test.each([uuid, '[7]', '["7"]'])(
      'merges an equal `unique` call with the key %s into the running call',
      async (args) => {
        const { queue, take, finishAll } = await lab({ unique: [{ task: 'work', key: 'args[0]' }] });
        await queue.send(call('first', args));
        expect(await take(one)).toBe('first');
        await queue.send(call('second', args));
        expect(await take(other)).toBe('');
        await finishAll();
        expect(await take(other)).toBe('second=first');
      },
    );

    test('does not start a `unique` call that equals the running call', async () => {
      const { queue, take } = await lab({ unique: [{ task: 'work' }] });
      await queue.send(call('first', '[]', '{}', { tenant: 'north' }));
      expect(await take(one)).toBe('first');
      await queue.send(call('second', '[]', '{}', { tenant: 'north' }));
      expect(await take(other)).toBe('');
    });
  },
);

test('during an upgrade, a UUID key on an old-version worker and the same UUID as a string on a new worker share one `perKey` limit', async () => {
  const { queue, take, finishAll } = await lab(mutex);
  await queue.send(call('first', uuid));
  expect(await take('released')).toBe('first');
  await queue.send(call('second', uuidAsText));
  expect(await take('current')).toBe('');
  await finishAll();
  expect(await take('released')).toBe('second');
});

test('during an upgrade, old-version workers run equal `unique` calls of three tenants one at a time', async () => {
  const { queue, take, finishAll } = await lab({ unique: [{ task: 'work' }] });
  for (const tenant of ['north', 'south', 'west']) await queue.send(call(tenant, '[]', '{}', { tenant }));
  for (const tenant of ['north', 'south', 'west', '']) {
    await queue.tend();
    expect(await take('released')).toBe(tenant);
    await finishAll();
  }
  expect(await queue.keysLeft()).not.toContainEqual(expect.stringContaining('famil'));
});

test.each<Rules>([
  { perKey: { ...mutex.perKey, key: 'kwargs.tenant | args[0]' } },
  { perKey: { ...mutex.perKey, strictOrder: true } },
  { unique: [{ task: 'work', includeScheduled: true }] },
])(
  "a worker of an older Arpeggio version leaves a queue's messages untouched if it does not support the queue's settings: %j",
  async (rules) => {
    const { queue, take } = await lab(rules);
    await queue.send(call('first', '[7]'));
    await queue.tend();
    await queue.send(call('second', '[7]'));
    expect([await take('released'), await redis.client().llen('jobs')]).toEqual(['', 1]);
    expect(await take('current')).toBe('first');
  },
);
